package readis.simulation;

import java.lang.management.ManagementFactory;
import java.time.Duration;

/// Notices a round of the event loop that does not end. Commands take no virtual time, so the server's own
/// `busy-reply-threshold` never fires for an endless Lua script. Lua does read the clock, and the watchdog counts that.
final class Watchdog {

    static final Duration LIMIT = Duration.ofSeconds(5);

    /// Asking for the CPU time is slow, and most rounds read the clock less often than this.
    private static final int READS_PER_CHECK = 256;

    private long reads;
    private long startNanos;

    void roundBegins() {
        reads = 0;
    }

    /// Call it at each read of the clock. The limit is in CPU time, so that a busy machine does not change a run.
    boolean isRoundEndless() {
        if (++reads % READS_PER_CHECK != 0) {
            return false;
        }
        long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        startNanos = reads == READS_PER_CHECK ? nanos : startNanos;
        return nanos - startNanos > LIMIT.toNanos();
    }
}
