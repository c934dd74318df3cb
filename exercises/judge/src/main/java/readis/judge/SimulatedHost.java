package readis.judge;

import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.random.RandomGenerator;
import readis.persistence.LosingDisk;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.simulation.Run;

/// The [Host] of a simulated [Node], from one start to the next power failure.
final class SimulatedHost implements Host {

    /// These limits end a run in which messages or timers multiply.
    private static final int MAX_MESSAGES_PER_SECOND = 20_000;
    private static final int MAX_TIMERS = 20_000;
    private static final Set<String> CLEANUPS = Set.of("rename", "delete", "truncate");
    private static final Command LENGTH = new Command(0, 0, true, Request.of("LLEN", History.KEY).words());

    private record Timer(long due, long order, Runnable action) {
    }

    private final Node node;
    private final World world;
    private final Folder folder;
    private final RandomGenerator random;
    private final Queue<Timer> timers =
            new PriorityQueue<>(Comparator.comparingLong(Timer::due).thenComparingLong(Timer::order));
    private boolean hasUnsyncedData;
    private long order;
    private long second;
    private int sentThisSecond;
    private String state = "";

    SimulatedHost(Node node, LosingDisk disk) {
        this.node = node;
        world = node.world;
        random = node.random.split();
        folder = new DiskFolder(disk, LosingDisk.root(), this::changed);
    }

    @Override
    public int id() {
        return node.id;
    }

    @Override
    public int size() {
        return world.nodes.size();
    }

    @Override
    public void send(int to, Record message) {
        node.requirePower(this);
        node.send(Objects.checkIndex(to, size()), message);
        sentThisSecond = second == world.now() / 1000 ? sentThisSecond + 1 : 1;
        second = world.now() / 1000;
        if (sentThisSecond > MAX_MESSAGES_PER_SECOND) {
            throw new IllegalStateException("a node may send at most " + MAX_MESSAGES_PER_SECOND + " messages per second");
        }
        node.didOperation(true);
    }

    @Override
    public long now() {
        return node.now();
    }

    @Override
    public void after(long millis, Runnable action) {
        if (timers.size() >= MAX_TIMERS) {
            throw new IllegalStateException("a node may have at most " + MAX_TIMERS + " timers at once");
        }
        timers.add(new Timer(now() + Math.clamp(millis, 1, Integer.MAX_VALUE), order++, action));
    }

    /// When the next timer is due, by this node's clock.
    long nextDue() {
        return timers.isEmpty() ? now() + Integer.MAX_VALUE : timers.element().due();
    }

    /// Whether it has appended to a file since its latest sync.
    boolean hasUnsyncedData() {
        return hasUnsyncedData;
    }

    Optional<Runnable> takeDueTimer() {
        return timers.isEmpty() || timers.element().due() > now() ? Optional.empty() : Optional.of(timers.remove().action());
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public Folder folder() {
        return folder;
    }

    private void changed(String operation, String name, int bytes) {
        node.requirePower(this);
        node.writtenBytes += bytes;
        hasUnsyncedData = !operation.equals("sync") && (hasUnsyncedData || bytes > 0);
        world.trace(Run.Kind.LOG, node.name(),
                () -> "disk: " + operation + " " + name + (bytes > 0 ? ", " + bytes + " bytes" : ""));
        if (bytes > 0) {
            node.didAppend();
        } else if (CLEANUPS.contains(operation)) {
            node.didCleanup();
        }
        node.didOperation(false);
    }

    @Override
    public Reply apply(Command command) {
        Reply reply = node.engine.apply(command);
        if (!command.isRead()) {
            world.trace(Run.Kind.LOG, node.name(), () -> "apply " + command + ": " + Labels.of(reply));
            traceLength();
        }
        return reply;
    }

    @Override
    public Bytes saveSnapshot() {
        node.didSnapshot("saved");
        return node.engine.save();
    }

    @Override
    public void loadSnapshot(Bytes snapshot) {
        node.engine.load(snapshot);
        node.didSnapshot("loaded");
        world.trace(Run.Kind.LOG, node.name(), () -> "load a snapshot");
        traceLength();
    }

    private void traceLength() {
        world.trace(Run.Kind.VALUES, node.name(), () -> "length " + Labels.of(node.engine.apply(LENGTH)));
    }

    @Override
    public void reply(Command command, Reply reply) {
        node.requirePower(this);
        if (world.clients.reply(node, command, reply)) {
            node.didOperation(false);
        }
    }

    @Override
    public void redirect(Command command, OptionalInt leader) {
        node.requirePower(this);
        leader.ifPresent(id -> Objects.checkIndex(id, size()));
        world.clients.redirect(node, command, leader);
    }

    @Override
    public void show(String text) {
        if (!text.equals(state)) {
            state = text;
            // The viewer reads this word as a power failure.
            world.trace(Run.Kind.STATE, node.name(), () -> text.equals("down") ? "up" : text);
        }
    }

    @Override
    public void log(String line) {
        world.trace(Run.Kind.LOG, node.name(), () -> line);
    }
}
