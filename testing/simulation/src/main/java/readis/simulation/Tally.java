package readis.simulation;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Counts in how many runs each interesting event occurred. Runs that never reach one say nothing about it.
final class Tally {

    /// Begins the event of a fault that never struck.
    static final String MISSED = "missed: ";

    /// The steps that wait for a state, and how they report that it never came.
    private static final Pattern AIMED = Pattern.compile("until .*|(in \\S+ )?(crash|kill) \\S+ after \\d+");
    private static final Pattern MISS = Pattern.compile("not seen within|" + MISSED);

    private record Occurrence(String name, Run.Kind kind, String text) {
    }

    private static final List<Occurrence> OCCURRENCES = List.of(
            new Occurrence("a failover", Run.Kind.FAILOVER, ""),
            new Occurrence("a partial resync", Run.Kind.LOG, "accepted a Partial Resynchronization"),
            new Occurrence("a full resync", Run.Kind.LOG, "sync: Finished with success"),
            new Occurrence("a completed migration", Run.Kind.LOG, "after importing slot"),
            new Occurrence("an interrupted migration", Run.Kind.STEP, "the open slot"),
            new Occurrence("a drill", Run.Kind.STEP, "drill "),
            new Occurrence("a skipped drill", Run.Kind.REPLY, "skipped: "),
            new Occurrence("a power failure", Run.Kind.STEP, "crash "),
            new Occurrence("a torn AOF", Run.Kind.LOG, "Truncating the AOF"),
            new Occurrence("an exit on a full disk", Run.Kind.REPLY, "exits: "),
            new Occurrence("an allowed lost write", Run.Kind.LOST, ""),
            new Occurrence("an allowed stale read", Run.Kind.STALE, ""));

    private final Map<Occurrence, Integer> counts = new HashMap<>();
    private int runs;
    private long aimed;
    private long missed;
    private long millis;
    private AppendCounts appends = AppendCounts.NONE;

    /// Ignores the events of the deployment's start.
    void add(Run run) {
        runs++;
        millis += run.millis();
        appends = appends.plus(run.appends());
        List<Run.Event> events = run.events().stream().dropWhile(event -> event.kind() != Run.Kind.STEP).toList();
        aimed += run.script().steps().stream().filter(AIMED.asMatchPredicate()).count();
        missed += events.stream().filter(event -> event.kind() == Run.Kind.REPLY && MISS.matcher(event.text()).lookingAt())
                .count();
        for (Occurrence wanted : OCCURRENCES) {
            if (events.stream().anyMatch(event -> event.kind() == wanted.kind() && event.text().contains(wanted.text()))) {
                counts.merge(wanted, 1, Integer::sum);
            }
        }
    }

    String progress(int total) {
        long cpuSeconds = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toSeconds();
        return "%s/%s runs, %s s simulated in %s s of CPU time%n".formatted(runs, total, millis / 1000, cpuSeconds);
    }

    String table() {
        return OCCURRENCES.stream().filter(counts::containsKey)
                .map(found -> "%7s with %s%n".formatted(counts.get(found), found.name())).collect(Collectors.joining())
                + (aimed == 0 ? "" : "%7s of %s fault triggers ('until' or 'after') never fired%n".formatted(missed, aimed))
                + appends.report();
    }
}
