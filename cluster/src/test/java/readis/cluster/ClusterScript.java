package readis.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.Session;
import readis.seed.Seed;

/// Plays lines such as `crash a` and `d> CLUSTER FAILOVER` on a [BusSimulation], so that a property's input is readable.
/// Requests have the abbreviations of [ScriptedNode#request], and `start` takes the lines of a [Topology].
final class ClusterScript {

    private static final long STARTUP_MS = 2300;
    private static final int MAX_REDIRECTIONS = 3;

    private final BusSimulation run = new BusSimulation(Seed.random().nextLong(), BusSimulation.TIMEOUT);
    private final Map<String, Session> sessions = new HashMap<>();

    /// Full coverage is not required by default, because a cluster with few slots is faster to simulate.
    ClusterScript() {
        run.settings().put("cluster-require-full-coverage", "no");
    }

    /// Splits each part at its semicolons.
    static List<String> lines(String... parts) {
        return Stream.of(parts).flatMap(part -> Stream.of(part.split("; ", -1))).filter(line -> !line.isEmpty()).toList();
    }

    BusSimulation run() {
        return run;
    }

    void play(String line) {
        String verb = line.split(" ", 2)[0];
        String rest = line.substring(verb.length()).strip();
        List<String> words = List.of(rest.split(" ", -1));
        switch (verb) {
            case "configure" -> run.settings().put(words.getFirst(), words.getLast());
            case "start" -> start(Topology.of(rest.split(", ", -1)));
            case "wait" -> run.network().pass(Long.parseLong(words.getFirst()));
            case "crash", "restart" -> words.forEach(run::crashOrRestart);
            case "move" -> run.move(words.getFirst(), words.getLast());
            case "isolate" -> run.network().split(Set.copyOf(words));
            case "heal" -> run.network().heal();
            case "unplug" -> unplug(words);
            default -> {
                if (call(verb.replace(">", ""), rest) instanceof Reply.Error(Bytes error)) {
                    throw new AssertionError(line + " must succeed, but the reply was " + error);
                }
            }
        }
    }

    private void start(Topology topology) {
        topology.names().forEach(host -> run.start(host, topology.file(host)));
        run.network().pass(STARTUP_MS);
    }

    /// A partition that breaks these hosts' connections, and in which connecting fails at once.
    private void unplug(List<String> hosts) {
        run.network().split(Set.copyOf(hosts));
        run.dropRoutes();
        hosts.forEach(run.network()::cut);
    }

    /// The reply of one node. The client keeps one connection per node.
    Reply call(String host, String line) {
        Session session = sessions.computeIfAbsent(host, _ -> new Session(1, true));
        List<Bytes> words = ScriptedNode.request(line).words().stream()
                .map(word -> word.equals(Bytes.of("\"\"")) ? Bytes.EMPTY : word).toList();
        return run.nodes().get(host).commands().call(session, Request.of(words));
    }

    /// The replies to a client that starts at `host` and follows redirections.
    List<String> follow(String host, String line) {
        List<String> replies = new ArrayList<>(List.of(text(call(host, line))));
        while (replies.size() <= MAX_REDIRECTIONS && Stream.of("ASK ", "MOVED ").anyMatch(replies.getLast()::startsWith)) {
            String redirection = replies.getLast();
            String next = redirection.substring(redirection.lastIndexOf(' ') + 1, redirection.lastIndexOf(':'));
            if (redirection.startsWith("ASK")) {
                call(next, "ASKING");
            }
            replies.add(text(call(next, line)));
        }
        return replies;
    }

    private static String text(Reply reply) {
        return reply.equals(Reply.NULL) ? "(nil)" : ReplyText.of(reply);
    }
}
