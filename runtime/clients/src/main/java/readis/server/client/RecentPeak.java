package readis.server.client;

import java.util.Arrays;

/// The maximum over the last eight seconds (Redis: `ClientsPeakMemInput`).
///
/// Uses a ring of eight slots, one per second. A slot is cleared when it is reused.
final class RecentPeak {

    private static final int SECONDS = 8;
    private static final long MS_PER_SECOND = 1000;

    private final long[] slots = new long[SECONDS];
    private long second;

    /// Advances to `now`, in ms, discarding old samples.
    void turn(long now) {
        long current = now / MS_PER_SECOND;
        long passed = Math.min(SECONDS, Math.abs(current - second));
        for (int i = 0; i < passed; i++) {
            slots[Math.floorMod(current - i, SECONDS)] = 0;
        }
        second = current;
    }

    void note(long amount) {
        int slot = (int) (second % SECONDS);
        if (amount > slots[slot]) {
            slots[slot] = amount;
        }
    }

    long max() {
        return Arrays.stream(slots).max().orElse(0);
    }
}
