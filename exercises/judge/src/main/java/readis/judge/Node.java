package readis.judge;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import readis.judge.PowerPlan.Trigger;
import readis.persistence.LosingDisk;
import readis.protocol.Bytes;
import readis.simulation.Run;

/// A simulated machine: what outlasts a restart, and the faults that it can suffer.
final class Node {

    static final int NORMAL_SPEED = 100;
    /// The sender of what is not a message.
    static final int CLIENT = -1;

    /// A protocol that syncs in batches answers from a timer.
    private static final long MAX_REPLY_DELAY_MS = 20;

    /// Unwinds the protocol's code from the middle of a method.
    private static final class PowerFailure extends Error {

        private static final long serialVersionUID = 1;

        PowerFailure() {
            super("the power has failed; do not catch this", null, false, false);
        }
    }

    final World world;
    final int id;
    final SplittableRandom random;
    final Engine engine = new Engine();
    final PowerPlan power = new PowerPlan();
    private final Function<Host, Protocol> factory;
    /// What has arrived during a pause.
    private final Deque<Runnable> backlog = new ArrayDeque<>();
    private LosingDisk disk = new LosingDisk();
    private Optional<SimulatedHost> host = Optional.empty();
    private Optional<Protocol> protocol = Optional.empty();
    /// In hundredths of a millisecond.
    private long clock;
    /// The node whose message is being handled.
    private int sender = CLIENT;
    private int lastSender = CLIENT;
    private long lastReceivedAt;

    long writtenBytes;
    long receivedMessages;
    /// How many messages it has sent while it was neither handling one nor answering one.
    long unpromptedMessages;
    /// How often it has saved or loaded a snapshot.
    long snapshots;
    boolean isPaused;
    /// The rate of the clock, in percent.
    int speed = NORMAL_SPEED;

    Node(World world, int id, Function<Host, Protocol> factory, SplittableRandom random) {
        this.world = world;
        this.id = id;
        this.factory = factory;
        this.random = random;
        clock = random.nextLong(1_000_000_000);
    }

    static String name(int id) {
        return "n" + id;
    }

    String name() {
        return name(id);
    }

    boolean isUp() {
        return host.isPresent();
    }

    boolean isHealthy() {
        return isUp() && !isPaused && speed == NORMAL_SPEED && power.isSteady();
    }

    long now() {
        return clock / NORMAL_SPEED;
    }

    void advance(long millis) {
        clock += speed * millis;
    }

    long millisToNextTimer() {
        return !isUp() || isPaused || speed == 0 ? Long.MAX_VALUE
                : Math.ceilDiv(host.orElseThrow().nextDue() * NORMAL_SPEED - clock, speed);
    }

    boolean hasUnsyncedData() {
        return host.filter(SimulatedHost::hasUnsyncedData).isPresent();
    }

    long storedBytes() {
        return disk.contents().values().stream().mapToLong(Bytes::length).sum();
    }

    long memoryBytes() {
        return Footprint.of(protocol);
    }

    void start() {
        if (!isUp()) {
            engine.clear();
            SimulatedHost started = new SimulatedHost(this, disk);
            host = Optional.of(started);
            started.show("up");
            world.watchdog.calling(id, world.now(), () -> "its constructor");
            run(() -> protocol = Optional.of(factory.apply(started)));
        }
    }

    void crashAfter(int count, Trigger events) {
        power.failAfter(isUp() ? count : 0, events);
    }

    /// The power fails, returns, and fails again after so many operations.
    void crashInRecovery(int operations) {
        crash();
        power.failAfter(operations, Trigger.OPERATIONS);
        start();
    }

    /// Of the bytes that were not synced, none, some or all survive.
    void crash() {
        crash(unsynced -> List.of(0, 0, random.nextInt(unsynced), unsynced).get(random.nextInt(4)));
    }

    /// The power fails and returns at once, and all that was not synced is lost.
    void reboot() {
        crash(_ -> 0);
        start();
    }

    private void crash(IntUnaryOperator surviving) {
        if (isUp()) {
            world.trace(Run.Kind.STATE, name(), () -> "down");
            world.trace(Run.Kind.VALUES, name(), () -> "");
            disk = disk.crash(surviving);
            host = Optional.empty();
            protocol = Optional.empty();
            backlog.clear();
            isPaused = false;
            power.cancelCountdown();
            world.clients.disconnect(this);
        }
    }

    void heal() {
        isPaused = false;
        power.flickers = false;
        speed = NORMAL_SPEED;
        power.cancelCountdown();
    }

    /// After a pause, a real process may find its clients' requests before the messages that arrived earlier.
    void receive(int from, Supplier<String> label, Consumer<Protocol> event) {
        Runnable handling = () -> {
            sender = from;
            lastSender = from;
            lastReceivedAt = now();
            world.watchdog.delivering(id, world.now(), label);
            run(() -> event.accept(protocol.orElseThrow()));
        };
        if (!isPaused) {
            handling.run();
        } else if (from != CLIENT) {
            backlog.addLast(handling);
        } else {
            backlog.addFirst(handling);
        }
    }

    /// Handles one event from the backlog or one timer, if there is any.
    boolean runNext() {
        if (!isUp() || isPaused) {
            return false;
        }
        if (!backlog.isEmpty()) {
            backlog.remove().run();
            return true;
        }
        Optional<Runnable> timer = host.orElseThrow().takeDueTimer();
        if (timer.isPresent()) {
            world.watchdog.calling(id, world.now(), () -> "a timer");
            run(timer.get());
        }
        return timer.isPresent();
    }

    /// Stops code that has caught the power failure and tries to go on.
    void requirePower(SimulatedHost caller) {
        if (!host.equals(Optional.of(caller))) {
            throw new PowerFailure();
        }
    }

    void send(int to, Record message) {
        boolean isReply = to == lastSender && now() - lastReceivedAt <= MAX_REPLY_DELAY_MS;
        world.network.send(id, to, message, isReply);
        if (sender == CLIENT && !isReply) {
            unpromptedMessages++;
        }
    }

    /// @param verb `saved` or `loaded`
    void didSnapshot(String verb) {
        snapshots++;
        world.lastSnapshot = Optional.of(name() + " " + verb + " one at " + Labels.time(world.now()));
        power.didSnapshot();
    }

    void didAppend() {
        if (power.failsAt(Trigger.APPENDS)) {
            crash(random::nextInt);
            throw new PowerFailure();
        }
    }

    void didCleanup() {
        if (power.failsAt(Trigger.CLEANUPS)) {
            crash();
            throw new PowerFailure();
        }
    }

    /// Called after each message, reply and disk operation.
    void didOperation(boolean isSend) {
        if (power.failsAt(Trigger.OPERATIONS) || (isSend && sender != CLIENT && power.flickersAt(world.now()))) {
            crash();
            throw new PowerFailure();
        }
    }

    private void run(Runnable code) {
        boolean wasFlickering = power.flickers && sender != CLIENT;
        world.calls++;
        try {
            code.run();
        } catch (PowerFailure expected) {
            // The node is down now.
        } catch (RuntimeException | AssertionError | StackOverflowError thrown) {
            String frames = Labels.frames(thrown.getStackTrace());
            world.report(new Violation("exception", name() + " threw " + thrown + "\n" + frames));
        }
        sender = CLIENT;
        world.throwReported();
        if (wasFlickering) {
            start();
        }
    }
}
