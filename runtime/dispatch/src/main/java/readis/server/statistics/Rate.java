package readis.server.statistics;

import java.util.Arrays;

/// A counter's growth rate: the mean of the last 16 samples, taken at least 100 ms apart (Redis:
/// `trackInstantaneousMetric`).
///
/// Owned by the command thread.
final class Rate {

    private static final int SAMPLES = 16;
    private static final long INTERVAL_MS = 100;

    private final double[] samples = new double[SAMPLES];
    private int next;
    private long lastTime;
    private long lastCount;

    /// Records the value `count` at time `now` (ms).
    void sample(long now, long count) {
        long passed = now - lastTime;
        if (passed < INTERVAL_MS) {
            return;
        }
        samples[next] = lastTime == 0 ? 0 : Math.max(0, count - lastCount) * 1000.0 / passed;
        next = (next + 1) % SAMPLES;
        lastTime = now;
        lastCount = count;
    }

    /// Discards all samples.
    void reset() {
        Arrays.fill(samples, 0);
        lastTime = 0;
    }

    double perSecond() {
        return Arrays.stream(samples).average().orElse(0);
    }
}
