package readis.simulation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.InlineWords;
import readis.server.network.InMemoryNetwork.Segment;

/// Records what only a reader of the run needs: the messages that never arrive, and each node's value of the script's keys.
/// No check and no `until` sees these events.
final class Trace {

    private static final int MAX_KEYS = 4;

    /// @param order keeps the events in the same order in every JVM
    private record Flight(int order, Run.Event event) {
    }

    private final World world;
    /// Every argument of the script's commands. Those that turn out to be keys are shown.
    private final List<String> candidates;
    private final List<String> keys = new ArrayList<>();
    private final Map<Segment, Flight> inFlight = new IdentityHashMap<>();
    private final Map<String, String> shownValues = new HashMap<>();
    private final List<Run.Event> values = new ArrayList<>();
    private int sent;

    Trace(World world) {
        this.world = world;
        candidates = world.script.steps().stream().filter(step -> step.matches("\\w+> .*"))
                .flatMap(step -> InlineWords.split(Bytes.of(step)).orElse(List.of()).stream().skip(2)).map(Bytes::toString)
                .distinct().toList();
    }

    void sent(Node from, Node to, Segment segment) {
        Run.Event message = Messages.describe(segment.sent(), from.name, to.name, segment.text());
        if (message.kind() == Run.Kind.MESSAGE) {
            inFlight.put(segment, new Flight(sent++,
                    new Run.Event(message.time(), Run.Kind.UNDELIVERED, to.name, from.name, message.text())));
        }
    }

    void arrived(Segment segment) {
        inFlight.remove(segment);
    }

    /// Called between rounds.
    void readValues() {
        for (Node node : world.dataNodes()) {
            String text = node.isUp() ? valuesOn(node) : "";
            if (!text.equals(shownValues.getOrDefault(node.name, ""))) {
                shownValues.put(node.name, text);
                values.add(new Run.Event(world.now(), Run.Kind.VALUES, node.name, "", text));
            }
        }
    }

    /// One line per key that the node has.
    private String valuesOn(Node node) {
        candidates.stream().filter(word -> keys.size() < MAX_KEYS && !keys.contains(word))
                .filter(word -> node.inspector().preview(word).isPresent()).forEachOrdered(keys::add);
        return keys.stream().flatMap(key -> node.inspector().preview(key).map(value -> key + " = " + value).stream())
                .collect(Collectors.joining("\n"));
    }

    /// The events of the finished run together with these and the explanations, in the order of time.
    List<Run.Event> complete(List<Run.Event> events) {
        Stream<Run.Event> undelivered =
                inFlight.values().stream().sorted(Comparator.comparingInt(Flight::order)).map(Flight::event);
        List<Run.Event> all = Stream.of(events.stream(), values.stream(), undelivered).flatMap(some -> some)
                .sorted(Comparator.comparingLong(Run.Event::time)).toList();
        return Narrator.explain(world.script, all);
    }
}
