package readis.judge;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.simulation.Run;

/// The clients of a run. They reach every node that is up, on any side of a partition, without delay, and wait for ever.
final class Clients {

    static final int BULK_BYTES = 1000;

    private static final int BULK_KEYS = 16;
    private static final int MEAN_PAUSE_MS = 25;
    private static final long START_MILLIS = 1_750_000_000_000L;

    private record Waiting(Operation operation, Consumer<Operation> check) {
    }

    final History history = new History();
    private final World world;
    private final RandomGenerator random;
    private final Map<Long, Waiting> waiting = new HashMap<>();
    /// Where each operation is in the trace.
    private final Map<Operation, List<Integer>> traced = new HashMap<>();
    private long sent;
    private long bulkWrites;
    private long nextAt;

    /// What the clients send in the background, chosen at random.
    List<Operation.Type> load = List.of();
    long acknowledgedWrites;
    /// The node that acknowledged a write last. The judge knows no other kind of leader.
    int leader;

    Clients(World world, RandomGenerator random) {
        this.world = world;
        this.random = random;
    }

    /// Sends one request of the background load, if one is due.
    boolean sendNext() {
        if (load.isEmpty() || world.now() < nextAt) {
            return false;
        }
        nextAt = world.now() + random.nextInt(2 * MEAN_PAUSE_MS);
        int node = random.nextBoolean() ? leader : random.nextInt(world.nodes.size());
        send(load.get(random.nextInt(load.size())), world.nodes.get(node));
        return true;
    }

    long nextDue() {
        return load.isEmpty() ? Long.MAX_VALUE : nextAt;
    }

    Operation send(Operation.Type type, Node node) {
        return send(type, request(type), node, history::answered);
    }

    /// @param check gets the operation when it is answered, and may throw a [Violation]
    Operation send(Operation.Type type, Request request, Node node, Consumer<Operation> check) {
        sent++;
        Command command = node.engine.admit(sent, START_MILLIS + node.now(), request);
        Operation operation = new Operation(type, command, node.id, world.now());
        if (node.isUp()) {
            history.sent(operation);
            waiting.put(command.id(), new Waiting(operation, check));
            trace(operation, () -> node.name() + "> " + command);
            node.receive(Node.CLIENT, () -> command + " from a client", protocol -> protocol.onCommand(command));
        }
        return operation;
    }

    private Request request(Operation.Type type) {
        return switch (type) {
            case PUSH -> Request.of("RPUSH", History.KEY, "w" + (sent + 1));
            case LENGTH -> Request.of("LLEN", History.KEY);
            case RANGE -> Request.of("LRANGE", History.KEY, "0", "-1");
            case BULK ->
                    Request.of(List.of(Bytes.of("SET"), Bytes.of("bulk" + bulkWrites++ % BULK_KEYS), largeValue(random)));
            case NUMBERED -> throw new IllegalArgumentException("only a repeating client knows its next command");
        };
    }

    static Bytes largeValue(RandomGenerator random) {
        byte[] incompressible = new byte[BULK_BYTES];
        random.nextBytes(incompressible);
        return Bytes.owning(incompressible);
    }

    /// Returns whether a client was waiting for this reply.
    boolean reply(Node node, Command command, Reply reply) {
        if (!isWaiting(node, command)) {
            return false;
        }
        Operation operation = waiting.get(command.id()).operation();
        operation.reply = Optional.of(reply);
        // Any node may know the reply to a repeat, so that says nothing about who leads.
        if (!operation.command.isRead() && operation.type != Operation.Type.NUMBERED) {
            acknowledgedWrites++;
            leader = node.id;
        }
        answered(operation);
        return true;
    }

    void redirect(Node node, Command command, OptionalInt to) {
        if (isWaiting(node, command)) {
            Operation operation = waiting.get(command.id()).operation();
            operation.isRedirected = true;
            operation.redirectedTo = to;
            answered(operation);
        }
    }

    void disconnect(Node node) {
        waiting.values().removeIf(one -> one.operation().node == node.id);
    }

    private boolean isWaiting(Node node, Command command) {
        return waiting.containsKey(command.id()) && waiting.get(command.id()).operation().node == node.id;
    }

    private void answered(Operation operation) {
        operation.answeredAt = world.now();
        trace(operation, () -> operation.command + " gets " + operation.answer());
        if (operation.isRedirected) {
            reclassify(operation, Run.Kind.LOG, Run.Kind.LOG);
        }
        try {
            waiting.remove(operation.command.id()).check().accept(operation);
        } catch (Violation violation) {
            world.report(violation);
            history.evidence().forEach(witness -> reclassify(witness, Run.Kind.STEP, Run.Kind.REPLY));
        }
    }

    private void trace(Operation operation, Supplier<String> text) {
        if (world.isTraced) {
            traced.computeIfAbsent(operation, _ -> new ArrayList<>()).add(world.events.size());
            world.trace(Run.Kind.MESSAGE, Node.name(operation.node), text);
        }
    }

    /// The viewer folds log lines, and never a step or its reply.
    private void reclassify(Operation operation, Run.Kind request, Run.Kind answer) {
        Run.Kind kind = request;
        for (int index : traced.getOrDefault(operation, List.of())) {
            Run.Event event = world.events.get(index);
            world.events.set(index, new Run.Event(event.time(), kind, event.node(), "", event.text()));
            kind = answer;
        }
    }
}
