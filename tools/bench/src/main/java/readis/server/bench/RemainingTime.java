package readis.server.bench;

import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// How long the rest of a measurement will take, judged by the rounds that are over.
final class RemainingTime {

    private final int rounds;
    private final LongSupplier nanoTime;
    private final long start;
    private int finished;

    /// @param rounds how many there are in all, each about as long as the others
    /// @param nanoTime a clock in nanoseconds from any origin
    RemainingTime(int rounds, LongSupplier nanoTime) {
        this.rounds = rounds;
        this.nanoTime = nanoTime;
        this.start = nanoTime.getAsLong();
    }

    void finishRound() {
        finished++;
    }

    /// For people, such as `about 12 min left`.
    @Override
    public String toString() {
        if (finished == 0) {
            return rounds + " rounds; after the first it is known how long they take";
        }
        double nanos = (nanoTime.getAsLong() - start) / (double) finished * (rounds - finished);
        long seconds = Math.max(1, Math.round(nanos / TimeUnit.SECONDS.toNanos(1)));
        return seconds < 90 ? "about " + seconds + " s left"
                : String.format(Locale.ROOT, "about %.0f min left", seconds / 60.0);
    }
}
