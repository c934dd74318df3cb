package readis.judge;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Sends a client's request to chosen nodes, and runs the world until the answer comes. The caller judges the result.
record Requests(World world) {

    static final long REPLY_MS = 200;

    private static final long RETRY_MS = 100;

    /// Asks all of `nodes` again and again, until one of them serves the request or the time is up.
    Optional<Node> tryToServe(Operation.Type type, List<Node> nodes, long millis) {
        long start = world.now();
        List<Operation> attempts = new ArrayList<>();
        while (world.now() - start < millis) {
            nodes.forEach(node -> attempts.add(world.clients.send(type, node)));
            world.runUntil(() -> firstServed(attempts).isPresent(), RETRY_MS);
            Optional<Operation> served = firstServed(attempts);
            if (served.isPresent()) {
                return Optional.of(world.nodes.get(served.get().node));
            }
            attempts.removeIf(Operation::isAnswered);
        }
        return Optional.empty();
    }

    private static Optional<Operation> firstServed(List<Operation> attempts) {
        for (Operation attempt : attempts) {
            if (attempt.isAcknowledged()) {
                return Optional.of(attempt);
            }
        }
        return Optional.empty();
    }

    /// Sends one request, and waits for its answer for at most [#REPLY_MS].
    Operation ask(Operation.Type type, Node node) {
        Operation operation = world.clients.send(type, node);
        world.runUntil(operation::isAnswered, REPLY_MS);
        return operation;
    }

    boolean isServedSoon(Operation.Type type, Node node) {
        return ask(type, node).isAcknowledged();
    }
}
