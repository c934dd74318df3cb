package readis.observability;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// LATENCY DOCTOR: summarizes the latency spikes and gives advice (Redis: `createLatencyReport`).
///
/// Differs from Redis in: the advice is for a JVM.
final class LatencyDoctor {

    private static final String DISABLED = "I'm sorry, Dave, I can't do that. Latency monitoring is disabled in this Redis "
            + "instance. You may use \"CONFIG SET latency-monitor-threshold <milliseconds>.\" in order to enable it.\n";
    private static final String NOTHING = "Dave, no latency spike was observed during the lifetime of this Redis instance, "
            + "not in the slightest bit.\n";
    private static final String INTRODUCTION = "Dave, I have observed latency spikes in this Redis instance. You don't mind "
            + "talking about it, do you Dave?\n\n";

    private static final String SLOWLOG = "Use SLOWLOG GET to find the slow commands.";
    private static final String LARGE_VALUES =
            "Large values are slow to read, write and delete: split them into smaller ones.";
    private static final String BUSY_MACHINE = "Normally fast commands were slow, so the machine may be overloaded. "
            + "Measure its latency with `redis-cli --intrinsic-latency 100`.";
    private static final String DISK = "The disk is slow, or busy with other I/O.";
    private static final String SYNC = "`appendfsync always` waits for the disk on every write. Consider `everysec`, which "
            + "risks the last few seconds of writes.";
    private static final String EXPIRY =
            "Many keys expire at the same time: spread out their expiration times, or raise `hz`.";
    private static final String EVICTION = "Eviction was slow: memory use probably jumped far above `maxmemory`.";
    private static final String COLLECTOR =
            "Garbage collection paused the server: enlarge the heap, or write in smaller bursts.";

    private static final Map<String, List<String>> ADVICE = Map.of(
            "command", List.of(SLOWLOG, LARGE_VALUES),
            "fast-command", List.of(BUSY_MACHINE),
            "aof-write", List.of(DISK),
            "aof-fsync-always", List.of(SYNC, DISK),
            "expire-cycle", List.of(EXPIRY),
            "eviction-cycle", List.of(EVICTION),
            "gc-pause", List.of(COLLECTOR));

    private LatencyDoctor() {
    }

    /// @param now Unix time, in seconds
    static String diagnosis(Map<String, LatencySeries> events, boolean enabled, long now) {
        if (events.isEmpty()) {
            return enabled ? NOTHING : DISABLED;
        }
        StringBuilder text = new StringBuilder(INTRODUCTION);
        Set<String> advice = new LinkedHashSet<>();
        int number = 1;
        for (Map.Entry<String, LatencySeries> event : events.entrySet()) {
            text.append(number++).append(". ").append(described(event.getKey(), event.getValue(), now)).append('\n');
            advice.addAll(ADVICE.getOrDefault(event.getKey(), List.of()));
        }
        text.append("\nI have a few advices for you:\n\n");
        advice.forEach(line -> text.append("- ").append(line).append('\n'));
        return text.toString();
    }

    private static String described(String event, LatencySeries series, long now) {
        int count = series.samples().size();
        double period = (double) Math.max(1, now - series.samples().getFirst().second()) / count;
        return String.format(Locale.ROOT, "%s: %d latency spikes (average %dms, mean deviation %dms, period %.2f sec). "
                + "Worst all time event %dms.", event, count, series.average(), series.meanDeviation(), period,
                series.longest());
    }
}
