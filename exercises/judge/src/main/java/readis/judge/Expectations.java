package readis.judge;

import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/// The guarantees of progress and the budgets. Each first checks that the cluster is in a state to keep it, and otherwise
/// demands nothing, so that a script stays fair when shrinking removes some of its steps.
record Expectations(World world, Requests requests) {

    static final long PROGRESS_MS = 5000;
    static final long STORED_BYTES = 150_000;
    static final String SILENT = """

            No node has sent anything since then. Measure timeouts with host.now and host.after: a run takes almost no
            time on the real clock.""";

    private static final long SETTLE_MS = 2000;
    private static final int MEASURED = 200;
    private static final long IDLE_MESSAGES_PER_SECOND = 100;
    private static final long SENT_BYTES_PER_WRITE = 4000;
    private static final long WRITTEN_BYTES_PER_WRITE = 8000;
    private static final long WRITTEN_BYTES_FOR_ALL_READS = 1000;
    private static final long STORED_BYTES_WITH_SESSIONS = 200_000;
    private static final long MEMORY_BYTES = 1_000_000;

    /// A majority of healthy nodes that reach each other, and that no other running node can disturb; or else no nodes.
    List<Node> quorum() {
        for (Node first : world.nodes) {
            List<Node> group = world.nodes.stream().filter(node -> isRunning(node) && canSend(first, node)).toList();
            boolean isClosed = group.stream().allMatch(member -> member.isHealthy() && world.nodes.stream()
                    .filter(Expectations::isRunning).allMatch(node -> canSend(member, node) == group.contains(node)
                            && canSend(node, member) == group.contains(node)));
            if (isClosed && group.size() > world.nodes.size() / 2 && !world.network.isDisturbed()) {
                return group;
            }
        }
        return List.of();
    }

    private static boolean isRunning(Node node) {
        return node.isUp() && !node.isPaused;
    }

    private boolean canSend(Node from, Node to) {
        return !world.network.link(from, to).isCut();
    }

    /// A write is acknowledged in time, and the whole list can be read. Returns the node that served the write.
    Optional<Node> progress() {
        List<Node> quorum = quorum();
        if (quorum.isEmpty()) {
            return Optional.empty();
        }
        Node leader = served(Operation.Type.PUSH, quorum);
        if (!requests.isServedSoon(Operation.Type.RANGE, leader)) {
            served(Operation.Type.RANGE, quorum);
        }
        return Optional.of(leader);
    }

    private Node served(Operation.Type type, List<Node> nodes) {
        long start = world.now();
        long sent = world.network.sentMessages;
        return requests.tryToServe(type, nodes, PROGRESS_MS).orElseThrow(() -> new Violation("progress",
                "%s have been up and connected since %s, but served no %s within %s%s".formatted(
                        nodes.stream().map(Node::name).collect(Collectors.joining(" ")), Labels.time(start),
                        type == Operation.Type.RANGE ? "read" : "write", Labels.time(PROGRESS_MS),
                        world.network.sentMessages == sent ? SILENT : "")));
    }

    /// Stops the background load and lets the cluster calm down. Returns the node that serves writes then.
    private Optional<Node> settle() {
        world.clients.load = List.of();
        return progress().flatMap(_ -> {
            world.runFor(SETTLE_MS);
            return progress();
        });
    }

    void redirects() {
        settle().ifPresent(_ -> quorum().forEach(node -> {
            Operation first = requests.ask(Operation.Type.PUSH, node);
            Operation last = first.redirectedTo.isEmpty() ? first
                    : requests.ask(Operation.Type.PUSH, world.nodes.get(first.redirectedTo.getAsInt()));
            if (!last.isAcknowledged()) {
                throw new Violation("redirect", "in a calm cluster, a node must serve a write within " + Requests.REPLY_MS
                        + " ms or name one that does\n- " + first + (last.equals(first) ? "" : "\n- " + last));
            }
        }));
    }

    void idleBudget() {
        settle().ifPresent(_ -> limit("messages per node in an idle second", IDLE_MESSAGES_PER_SECOND,
                growth(() -> world.network.sentMessages, () -> world.runFor(2000)) / 2 / world.nodes.size()));
    }

    void writeBudget() {
        settle().ifPresent(leader -> {
            long sent = world.network.sentBytes;
            long written = growth(this::writtenBytes, () -> serveAll(Operation.Type.BULK, leader));
            long writes = (long) MEASURED * world.nodes.size();
            String write = " per node for a write of " + Clients.BULK_BYTES + " bytes";
            limit("bytes sent" + write, SENT_BYTES_PER_WRITE, (world.network.sentBytes - sent) / writes);
            limit("bytes written" + write, WRITTEN_BYTES_PER_WRITE, written / writes);
        });
    }

    void readBudget() {
        settle().ifPresent(leader -> {
            world.runFor(SETTLE_MS);
            limit("bytes written per node for " + MEASURED + " reads", WRITTEN_BYTES_FOR_ALL_READS,
                    growth(this::writtenBytes, () -> serveAll(Operation.Type.LENGTH, leader)) / world.nodes.size());
        });
    }

    void diskBudget() {
        settle().ifPresent(_ -> quorum().forEach(node ->
                limit("bytes in the files of " + node.name(), STORED_BYTES, node.storedBytes())));
    }

    void replies() {
        progress().ifPresent(_ -> world.repeatingClients.expectReplies(quorum()));
    }

    void sessionBudget() {
        settle().ifPresent(_ -> quorum().forEach(node -> {
            limit("bytes in the files of " + node.name(), STORED_BYTES_WITH_SESSIONS, node.storedBytes());
            limit("bytes in the memory of " + node.name(), MEMORY_BYTES, node.memoryBytes());
        }));
    }

    private void serveAll(Operation.Type type, Node leader) {
        for (int i = 0; i < MEASURED; i++) {
            Operation operation = requests.ask(type, leader);
            if (!operation.isAcknowledged()) {
                throw new Violation("progress", "in a calm cluster, the node that served the last write must serve the next "
                        + "command within " + Requests.REPLY_MS + " ms\n- " + operation);
            }
        }
    }

    private long writtenBytes() {
        return world.nodes.stream().mapToLong(node -> node.writtenBytes).sum();
    }

    private static long growth(LongSupplier counter, Runnable work) {
        long before = counter.getAsLong();
        work.run();
        return counter.getAsLong() - before;
    }

    private static void limit(String unit, long allowed, long used) {
        if (used > allowed) {
            throw new Violation("budget", used + " " + unit + "; the limit is " + allowed);
        }
    }
}
