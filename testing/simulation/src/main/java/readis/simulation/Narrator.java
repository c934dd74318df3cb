package readis.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Adds one sentence to a finished run for each election, promotion and resync.
///
/// It reads the servers' logs, which is fine for an explanation. The checks do not trust them.
final class Narrator {

    private static final Pattern OWN_ID = Pattern.compile("(?:, I'm|^Sentinel ID is) (\\w{40})");
    private static final Pattern ID = Pattern.compile("\\b([0-9a-f]{40})\\b( \\(\\))?");
    private static final Pattern ADDRESS = Pattern.compile("\\b(?:192\\.0\\.2\\.(\\d+)|(\\w+)\\.test)[ :]2?6379\\b");

    private final List<String> nodes;
    private final Map<String, String> namesById = new HashMap<>();

    private Narrator(Script script) {
        nodes = Stream.concat(script.first().stream(), script.second().stream()).toList();
    }

    /// Each sentence follows the event that completes what it describes.
    static List<Run.Event> explain(Script script, List<Run.Event> events) {
        Narrator narrator = new Narrator(script);
        List<Run.Event> named = events.stream().map(narrator::withNames).toList();
        Map<Integer, String> tallies = VoteTallies.sentences(script, named);
        Resyncs resyncs = new Resyncs();
        List<Run.Event> explained = new ArrayList<>();
        boolean hasBegun = false;
        for (int i = 0; i < events.size(); i++) {
            Run.Event event = named.get(i);
            explained.add(events.get(i));
            hasBegun |= event.kind() == Run.Kind.STEP;
            if (hasBegun) {
                Stream.of(Optional.ofNullable(tallies.get(i)), promotion(event), resyncs.after(event))
                        .flatMap(Optional::stream)
                        .map(sentence -> new Run.Event(event.time(), Run.Kind.EXPLANATION, event.node(), "", sentence))
                        .forEach(explained::add);
            }
        }
        return explained;
    }

    /// Replaces the node IDs and addresses in a log line.
    private Run.Event withNames(Run.Event event) {
        if (event.kind() != Run.Kind.LOG && event.kind() != Run.Kind.FAILOVER) {
            return event;
        }
        OWN_ID.matcher(event.text()).results().forEach(own -> namesById.put(own.group(1), event.node()));
        String text = ID.matcher(event.text()).replaceAll(id -> namesById.getOrDefault(id.group(1), id.group(1)));
        return new Run.Event(event.time(), event.kind(), event.node(), "", ADDRESS.matcher(text).replaceAll(address ->
                address.group(2) != null ? address.group(2) : nodeAt(address.group(1)).orElse(address.group())));
    }

    private Optional<String> nodeAt(String host) {
        return nodes.stream().filter(node -> host.equals(String.valueOf(nodes.indexOf(node) + 1))).findFirst();
    }

    /// A cluster's promotion is part of the sentence about its election.
    private static Optional<String> promotion(Run.Event event) {
        if (event.kind() != Run.Kind.FAILOVER) {
            return Optional.empty();
        }
        Matcher bySentinel = Pattern.compile("\\+promoted-slave slave (\\S+) .* (\\S+)").matcher(event.text());
        if (bySentinel.matches()) {
            return Optional.of(event.node() + bySentinel.replaceFirst(" promotes $1 to replace $2."));
        }
        return Optional.of(event.node() + " becomes the master at its old master's request.")
                .filter(_ -> event.text().startsWith("MASTER MODE"));
    }
}
