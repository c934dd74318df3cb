package readis.server.bench;

import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Estimates the remaining time from the completed rounds.
final class RemainingTime {

    private final int rounds;
    private final LongSupplier nanoTime;
    private final long start;
    private int finished;

    /// @param rounds the total number, assumed to be equally long
    /// @param nanoTime a clock in nanoseconds from any origin
    RemainingTime(int rounds, LongSupplier nanoTime) {
        this.rounds = rounds;
        this.nanoTime = nanoTime;
        this.start = nanoTime.getAsLong();
    }

    void finishRound() {
        finished++;
    }

    /// A progress message, such as `about 12 min left`.
    @Override
    public String toString() {
        if (finished == 0) {
            return rounds + " rounds; a time estimate follows the first round";
        }
        double nanos = (nanoTime.getAsLong() - start) / (double) finished * (rounds - finished);
        long seconds = Math.max(1, Math.round(nanos / TimeUnit.SECONDS.toNanos(1)));
        return seconds < 90 ? "about " + seconds + " s left"
                : String.format(Locale.ROOT, "about %.0f min left", seconds / 60.0);
    }
}
