package readis.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import readis.protocol.RandomId;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Session;
import readis.storage.HandClock;

/// Three masters that share all slots, in one thread, and a client that follows redirections.
final class SimulatedCluster {

    static final int SIZE = 3;

    private static final int MAX_REDIRECTIONS = 5;

    private final HandClock clock = new HandClock();
    private final List<SimulatedNode> nodes;
    private final Session session = new Session(1, true);
    private boolean losesAnswers;

    SimulatedCluster() {
        nodes = IntStream.range(0, SIZE).mapToObj(port -> new SimulatedNode(port, this, clock)).toList();
        nodes.forEach(node -> node.begin(nodes(node.port())));
        for (int look = 0; look < 2; look++) {
            nodes.forEach(node -> node.cluster().tick());
            clock.advance(Duration.ofSeconds(6));
        }
        nodes.forEach(node -> node.cluster().tick());
    }

    static String id(int node) {
        return String.valueOf(node).repeat(RandomId.LENGTH);
    }

    private static String nodes(int myself) {
        return IntStream.range(0, SIZE).mapToObj(node -> "%s 127.0.0.1:%s@0 %smaster - 0 0 %s connected %s-%s".formatted(
                id(node), node, node == myself ? "myself," : "", node + 1, node * HashSlot.COUNT / SIZE,
                (node + 1) * HashSlot.COUNT / SIZE - 1)).collect(Collectors.joining("\n"));
    }

    /// Whether the replies that MIGRATE waits for are lost.
    void loseAnswers(boolean wanted) {
        losesAnswers = wanted;
    }

    boolean losesAnswers() {
        return losesAnswers;
    }

    SimulatedNode node(int port) {
        return nodes.get(port);
    }

    List<SimulatedNode> nodes() {
        return nodes;
    }

    /// The reply of one node, which may be a redirection.
    Reply ask(int node, String... words) {
        return nodes.get(node).call(session, Request.of(words));
    }

    /// The reply after following all redirections from `node`.
    Reply follow(int node, String... words) {
        int next = node;
        List<String> hops = new ArrayList<>();
        while (hops.size() < MAX_REDIRECTIONS) {
            Reply reply = ask(next, words);
            if (!(reply instanceof Reply.Error error) || !error.text().toString().matches("(ASK|MOVED) .*")) {
                return reply;
            }
            String text = error.text().toString();
            hops.add("node " + next + " replied " + text);
            next = Integer.parseInt(text.substring(text.lastIndexOf(':') + 1));
            if (text.startsWith("ASK")) {
                ask(next, "ASKING");
            }
        }
        throw new AssertionError("redirection loop: " + String.join(" ", words) + "\n"
                + String.join("\n", hops.stream().distinct().toList()));
    }
}
