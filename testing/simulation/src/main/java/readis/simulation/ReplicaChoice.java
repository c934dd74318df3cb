package readis.simulation;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import readis.protocol.Reply;

/// Checks that a sentinel selects the replica that loses least: by priority, then by offset, as the INFO replies that
/// reached it reported them (law SIM-11).
final class ReplicaChoice {

    /// A report that is newer than this, of a link that was down for less, is certainly eligible.
    private static final long FRESH_MS = 4000;
    private static final Comparator<Report> BEST_FIRST =
            Comparator.comparingLong(Report::priority).thenComparing(Report::offset, Comparator.reverseOrder());

    private record Report(long priority, long offset, long linkDownMillis, long localTime) {
    }

    private final World world;
    private final Map<List<Node>, Report> reports = new HashMap<>();

    /// Each sentinel with a replica that it has logged as down. Its flags may be newer than the line that is being logged.
    private final Set<List<Node>> down = new HashSet<>();

    ReplicaChoice(World world) {
        this.world = world;
    }

    void reported(Node sentinel, Node server, String info) {
        if (Client.field(info, "role").equals("slave")) {
            reports.put(List.of(sentinel, server), new Report(number(info, "slave_priority"),
                    number(info, "slave_repl_offset"), 1000 * number(info, "master_link_down_since_seconds"),
                    world.now() + sentinel.clockSkew()));
        } else {
            reports.remove(List.of(sentinel, server));
        }
    }

    private static long number(String info, String field) {
        String text = Client.field(info, field);
        return text.isEmpty() ? 0 : Long.parseLong(text);
    }

    /// No message shows the moment of the choice: `+selected-slave slave NAME HOST PORT @ MASTER ...`.
    void logged(Node sentinel, String line) {
        List<String> words = List.of(line.split(" "));
        if (words.size() > 6 && words.get(1).equals("slave")) {
            world.find(words.get(3)).ifPresent(replica -> logged(sentinel, words.getFirst(), replica, words.get(6)));
        }
    }

    private void logged(Node sentinel, String event, Node replica, String master) {
        switch (event) {
            case "+sdown" -> down.add(List.of(sentinel, replica));
            case "-sdown", "+slave" -> down.remove(List.of(sentinel, replica));
            case "+selected-slave" -> report(sentinel, replica)
                    .ifPresent(report -> check(sentinel, master, replica, report));
            default -> { }
        }
    }

    private Optional<Report> report(Node sentinel, Node replica) {
        return Optional.ofNullable(reports.get(List.of(sentinel, replica)));
    }

    private void check(Node sentinel, String master, Node chosen, Report report) {
        if (report.priority() == 0) {
            world.violate("selection: " + sentinel.name + " selected " + chosen.name + ", whose priority is 0");
        }
        for (Node other : reachableReplicas(sentinel, master)) {
            report(sentinel, other).filter(rival -> rival.priority() > 0 && rival.linkDownMillis() < FRESH_MS
                    && world.now() + sentinel.clockSkew() - rival.localTime() < FRESH_MS
                    && BEST_FIRST.compare(rival, report) < 0).ifPresent(_ -> world.violate("selection: " + sentinel.name
                    + " selected " + chosen.name + " although " + other.name + " had a better priority or offset"));
        }
    }

    /// Whether a replica is reachable is the sentinel's own judgement.
    private List<Node> reachableReplicas(Node sentinel, String master) {
        return ((Reply.Array) sentinel.inspector().report("SENTINEL", "REPLICAS", master)).items().stream()
                .map(replica -> List.of(Client.text(replica).split(" ")))
                .filter(words -> words.get(words.indexOf("flags") + 1).equals("slave") && words.contains("info-refresh")
                        && Long.parseLong(words.get(words.indexOf("info-refresh") + 1)) < FRESH_MS)
                .flatMap(words -> world.find(words.get(words.indexOf("ip") + 1)).stream())
                .filter(replica -> !down.contains(List.of(sentinel, replica))).toList();
    }
}
