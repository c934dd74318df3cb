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

    private static final String SLOWLOG = "Look at the commands that take long: SLOWLOG GET.";
    private static final String LARGE_VALUES = "Large values take long to read, to write and to delete: divide them.";
    private static final String BUSY_MACHINE = "Commands that are quick took long: the machine is busy with something else. "
            + "`redis-cli --intrinsic-latency 100` measures it.";
    private static final String DISK = "The disk is slow, or busy with something else.";
    private static final String SYNC = "`appendfsync always` waits for the disk at every write: `everysec` loses a second "
            + "at most.";
    private static final String EXPIRY = "Many keys expire at the same time: spread their deadlines, or raise `hz`.";
    private static final String EVICTION = "`maxmemory` was exceeded by much at once: many keys had to go.";
    private static final String COLLECTOR = "The collector stopped the server: give it more memory, or write less at once.";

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
