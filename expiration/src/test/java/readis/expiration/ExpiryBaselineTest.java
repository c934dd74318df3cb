package readis.expiration;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.ref.Reference;
import java.util.DoubleSummaryStatistics;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.seed.Seed;

/// Prints how many expired keys active expiry leaves in memory, and how much heap the keyspace takes. See
/// docs/course/projects.md.
@Tag("ci")
class ExpiryBaselineTest {

    /// The limits of `active-expire-effort`; the lowest is the default.
    private static final int LOWEST_EFFORT = 1;
    private static final int HIGHEST_EFFORT = 10;
    /// The serial collector leaves some dead objects in place, except in every fourth full collection.
    private static final int COLLECTIONS = 4;

    private final long seed = Seed.random().nextLong();

    @Test
    void moreEffortLeavesNoMoreExpiredKeys() {
        double withLowestEffort = measure(LOWEST_EFFORT);
        assertThat(measure(HIGHEST_EFFORT)).isLessThanOrEqualTo(withLowestEffort);
    }

    /// Returns the mean share of the stored keys that have expired, in percent.
    private double measure(int effort) {
        long empty = liveHeap();
        ExpiryTrial trial = new ExpiryTrial(effort, seed);
        long filled = liveHeap();
        DoubleSummaryStatistics expired = trial.stale().stream().mapToDouble(Double::doubleValue).summaryStatistics();
        long afterwards = liveHeapWith(trial);

        System.out.printf("Active expiry with active-expire-effort %s%n", effort);
        System.out.printf(Locale.ROOT, "    expired keys among those held: mean %.2f%%, peak %.2f%%%n",
                expired.getAverage(), expired.getMax());
        System.out.printf(Locale.ROOT, "    heap: %.1f MB at the start, %.1f MB at the end%n",
                (filled - empty) / 1e6, (afterwards - empty) / 1e6);
        return expired.getAverage();
    }

    /// Keeps the finished trial from being collected while the heap is measured.
    private static long liveHeapWith(ExpiryTrial trial) {
        try {
            return liveHeap();
        } finally {
            Reference.reachabilityFence(trial);
        }
    }

    /// The bytes of all reachable objects. Unlike `used_memory`, this includes any index that the trial's objects refer to.
    private static long liveHeap() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        long least = Long.MAX_VALUE;
        for (int i = 0; i < COLLECTIONS; i++) {
            memory.gc();
            least = Math.min(least, memory.getHeapMemoryUsage().getUsed());
        }
        return least;
    }
}
