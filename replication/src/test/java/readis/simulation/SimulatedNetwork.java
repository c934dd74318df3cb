package readis.simulation;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.random.RandomGenerator;

/// A deterministic network of hosts in one thread, driven by one seed.
///
/// The clock jumps from event to event, so a simulated hour takes milliseconds. Connections behave like TCP: bytes arrive
/// in order, but delayed and split differently, with no order between connections. A test can partition hosts, break a
/// connection at any byte, and crash a host.
public final class SimulatedNetwork {

    private static final long LONGEST_DELAY = 40;
    private static final long NEVER = Long.MAX_VALUE;

    /// A scheduled action, skipped if its host has crashed since.
    private record Event(long time, long order, String host, int life, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return time == other.time ? Long.compare(order, other.order) : Long.compare(time, other.time);
        }
    }

    @FunctionalInterface
    public interface Listener {
        /// Returns the handler for a new connection.
        Peer accept(SimulatedConnection connection);
    }

    /// The handler at one end of a connection.
    public interface Peer {
        default void connected() {
        }

        void received(ByteBuffer bytes);

        /// All that was sent has arrived.
        default void drained() {
        }

        void closed(String reason);
    }

    private final RandomGenerator random;
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final Map<String, Listener> listeners = new HashMap<>();
    private final Map<String, Integer> lives = new HashMap<>();
    private final List<SimulatedConnection> connections = new ArrayList<>();
    /// The partition that each separated host is in.
    private final Map<String, Set<String>> islands = new HashMap<>();
    private long now = 1_700_000_000_000L;
    private long order;
    private long bytesUntilCut = NEVER;
    private Runnable afterEach = () -> { };

    public SimulatedNetwork(RandomGenerator random) {
        this.random = random;
    }

    /// The time, in Unix ms. Machines may add what their clocks are wrong by.
    public long now() {
        return now;
    }

    /// Runs `check` after everything that happens.
    public void afterEach(Runnable check) {
        afterEach = check;
    }

    /// From now on `listener` gets the connections to `host`.
    public void listen(String host, Listener listener) {
        listeners.put(host, listener);
    }

    /// Does `action` on `host` after `delay` ms, unless the machine has crashed by then.
    public void schedule(String host, long delay, Runnable action) {
        events.add(new Event(now + delay, order++, host, life(host), action));
    }

    /// How often `host` has crashed.
    int life(String host) {
        return lives.getOrDefault(host, 0);
    }

    /// Connects `from` to `to`. The peer learns later whether that has worked.
    public SimulatedConnection connect(String from, String to, Peer peer) {
        SimulatedConnection near = new SimulatedConnection(this, from, to, peer);
        schedule(from, delay(), () -> {
            if (listeners.containsKey(to) && connects(from, to)) {
                SimulatedConnection far = new SimulatedConnection(this, to, from, Unconnected.PEER);
                near.join(far);
                far.setPeer(listeners.get(to).accept(far));
                connections.add(near);
                near.begin();
            } else {
                near.fail("Connection refused");
            }
        });
        return near;
    }

    /// A placeholder until the listener returns a handler.
    private enum Unconnected implements Peer {
        PEER;

        @Override
        public void received(ByteBuffer bytes) {
        }

        @Override
        public void closed(String reason) {
        }
    }

    long delay() {
        return 1 + random.nextLong(LONGEST_DELAY);
    }

    /// How many of `count` bytes arrive together.
    int pieceOf(int count) {
        return random.nextInt(4) == 0 ? 1 + random.nextInt(count) : count;
    }

    /// Whether what `one` sends can reach `other`.
    public boolean connects(String one, String other) {
        return islands.getOrDefault(one, Set.of()).equals(islands.getOrDefault(other, Set.of()));
    }

    /// How many of `count` bytes arrive before a cut that was [asked for][#cutAfter].
    int untilCut(int count) {
        int passing = (int) Math.min(count, bytesUntilCut);
        bytesUntilCut -= bytesUntilCut == NEVER ? 0 : passing;
        return passing;
    }

    /// When so many more bytes have arrived anywhere, the connection of the last one breaks.
    public void cutAfter(long bytes) {
        bytesUntilCut = bytes;
    }

    boolean isCutDue() {
        boolean isDue = bytesUntilCut == 0;
        bytesUntilCut = isDue ? NEVER : bytesUntilCut;
        return isDue;
    }

    /// From now on nothing reaches `host`, and nothing comes from it.
    public void isolate(String host) {
        split(Set.of(host));
    }

    /// Partitions `hosts` from all others.
    public void split(Set<String> hosts) {
        hosts.forEach(host -> islands.put(host, hosts));
    }

    /// Ends all partitions. Bytes that were held back are delivered.
    public void heal() {
        islands.clear();
        connections.forEach(SimulatedConnection::resume);
    }

    /// Breaks all connections of `host`.
    public void cut(String host) {
        List.copyOf(connections).stream().filter(connection -> connection.touches(host))
                .forEach(SimulatedConnection::cut);
        connections.removeIf(connection -> connection.touches(host));
    }

    /// The machine stops: its connections break, and what it had planned does not happen.
    public void crash(String host) {
        cut(host);
        listeners.remove(host);
        lives.merge(host, 1, Integer::sum);
    }

    /// Advances the clock by `time` ms, running the events that fall due.
    public void pass(long time) {
        long end = now + time;
        while (!events.isEmpty() && events.peek().time() <= end) {
            Event next = events.remove();
            now = next.time();
            if (next.life() == life(next.host())) {
                next.action().run();
                afterEach.run();
            }
        }
        now = end;
    }
}
