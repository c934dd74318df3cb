package readis.observability;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// The samples of one event: the maximum duration per second, for the last 160 seconds in which it occurred (Redis:
/// `latencyTimeSeries`).
final class LatencySeries {

    private static final int MAX_SAMPLES = 160;

    /// The longest event of one second.
    ///
    /// @param second Unix time
    record Sample(long second, long millis) {
    }

    private final List<Sample> samples = new ArrayList<>();
    private long longest;

    /// An event has taken `millis` ms.
    void add(long second, long millis) {
        longest = Math.max(longest, millis);
        if (!samples.isEmpty() && latest().second() == second) {
            samples.set(samples.size() - 1, new Sample(second, Math.max(latest().millis(), millis)));
            return;
        }
        if (samples.size() == MAX_SAMPLES) {
            samples.removeFirst();
        }
        samples.add(new Sample(second, millis));
    }

    /// From the oldest to the newest; never empty.
    List<Sample> samples() {
        return Collections.unmodifiableList(samples);
    }

    Sample latest() {
        return samples.getLast();
    }

    /// The longest event ever, in ms.
    long longest() {
        return longest;
    }

    long average() {
        return samples.stream().mapToLong(Sample::millis).sum() / samples.size();
    }

    /// The mean absolute deviation, in ms.
    long meanDeviation() {
        long average = average();
        return samples.stream().mapToLong(sample -> Math.abs(average - sample.millis())).sum() / samples.size();
    }
}
