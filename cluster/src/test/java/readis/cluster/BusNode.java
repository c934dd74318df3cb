package readis.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import readis.persistence.Notices;
import readis.protocol.Bytes;
import readis.simulation.SimulatedConnection;
import readis.simulation.SimulatedNetwork;
import readis.storage.Keyspace;
import readis.storage.SipHash;
import readis.storage.Value;

/// A real [Cluster] on a [SimulatedNetwork]. Of its data, replicas copy only the replication offset.
final class BusNode implements ServerWithoutClients, ClusterNetwork {

    private static final long TICK = 100;

    private final String host;
    private final BusSimulation world;
    private final SimulatedNetwork network;
    private final Cluster cluster;
    private final Map<Long, SimulatedConnection> connections = new HashMap<>();
    private final Map<Long, byte[]> unsent = new HashMap<>();
    private Optional<NodeCommands> commands = Optional.empty();
    private Optional<String> replicationSource = Optional.empty();
    private long writes;
    private long lastCopy;
    private boolean isRoundRunning;
    private boolean isPaused;

    /// @param file its `nodes.conf`
    BusNode(String host, String file, long writes, BusSimulation world, Random random) {
        this.host = host;
        this.writes = writes;
        this.world = world;
        network = world.network();
        cluster = new Cluster(this, this, new Keyspace(new SipHash(1, 2), deadline -> network.now() > deadline),
                () -> Instant.ofEpochMilli(network.now()), random, Notices.NONE);
        cluster.context().settings().isEnabled().set("yes");
        cluster.context().settings().nodeTimeout().set(String.valueOf(world.timeout()));
        world.settings().forEach((name, value) -> cluster.directives().stream()
                .filter(setting -> setting.name().equals(name)).findFirst().orElseThrow().set(value));
        network.listen(host, this::accept);
        try {
            cluster.begin(file);
        } catch (IOException impossible) {
            throw new IllegalStateException(impossible);
        }
        tick();
    }

    Cluster cluster() {
        return cluster;
    }

    /// Created lazily, because most runs send no command.
    NodeCommands commands() {
        commands = commands.or(() -> Optional.of(new NodeCommands(cluster)));
        return commands.orElseThrow();
    }

    /// The host that this node's server replicates.
    Optional<String> replicationSource() {
        return replicationSource;
    }

    /// CLUSTER FAILOVER FORCE, which only a replica accepts. The election is scheduled now and starts as the round ends.
    void forceFailover() {
        if (cluster.isReplica()) {
            cluster.bus().manualFailover().begin(true);
            handle(cluster::beforeSleep);
        }
    }

    private void tick() {
        network.schedule(host, TICK, () -> {
            copyData();
            handle(cluster::tick);
            tick();
        });
    }

    /// A master takes one write per tick, and a replica catches up while it can reach its master.
    private void copyData() {
        Optional<ClusterNode> master = cluster.context().map().myself().master();
        if (master.isEmpty()) {
            writes += cluster.context().health().isUp() && !isPaused ? 1 : 0;
            return;
        }
        world.reachable(host, master.get().ip()).filter(other -> !other.cluster.isReplica()).ifPresent(other -> {
            writes = other.writes;
            lastCopy = network.now();
        });
    }

    /// Events within one millisecond share a round of the event loop, and therefore one save.
    private void handle(Runnable event) {
        event.run();
        if (!isRoundRunning) {
            isRoundRunning = true;
            network.schedule(host, 1, this::endRound);
        }
    }

    private void endRound() {
        isRoundRunning = false;
        cluster.beforeSleep();
        cluster.flush();
    }

    @Override
    public void connect(long link, String ip, int port) {
        if (world.isUnroutable(host, ip)) {
            cluster.bus().closed(link);
        } else {
            connections.put(link, network.connect(host, ip, new Outbound(link)));
        }
    }

    @Override
    public void send(long link, byte[] message) {
        world.count(message.length);
        unsent.merge(link, message, (first, second) -> ByteBuffer.allocate(first.length + second.length).put(first)
                .put(second).array());
    }

    @Override
    public void flush() {
        List<Map.Entry<Long, byte[]>> leaving = List.copyOf(unsent.entrySet());
        unsent.clear();
        leaving.forEach(message -> Optional.ofNullable(connections.get(message.getKey()))
                .ifPresent(connection -> connection.send(ByteBuffer.wrap(message.getValue()))));
    }

    @Override
    public long waiting(long link) {
        return 0;
    }

    @Override
    public void close(long link) {
        Optional.ofNullable(connections.remove(link)).ifPresent(SimulatedConnection::close);
    }

    @Override
    public Optional<String> normalized(String text) {
        return Optional.of(text);
    }

    private SimulatedNetwork.Peer accept(SimulatedConnection connection) {
        long link = cluster.bus().accepted(connection.otherHost(), host);
        connections.put(link, connection);
        return new Link(link);
    }

    /// This node's end of a connection.
    private class Link implements SimulatedNetwork.Peer {

        final long number;

        Link(long number) {
            this.number = number;
        }

        @Override
        public void received(ByteBuffer bytes) {
            handle(() -> cluster.bus().received(number, bytes));
        }

        @Override
        public void closed(String reason) {
            if (connections.remove(number) != null) {
                handle(() -> cluster.bus().closed(number));
            }
        }
    }

    private final class Outbound extends Link {

        Outbound(long number) {
            super(number);
        }

        @Override
        public void connected() {
            handle(() -> cluster.bus().connected(number, host));
        }
    }

    @Override
    public void follow(String master, int port) {
        replicationSource = Optional.of(master);
    }

    @Override
    public void promote() {
        replicationSource = Optional.empty();
    }

    @Override
    public void holdWrites(boolean wanted) {
        isPaused = wanted;
    }

    @Override
    public Bytes payload(Value value) {
        return commands().payload(value);
    }

    @Override
    public MigrationPool migrationPool() {
        return new DirectMigrationPool((target, _) -> world.nodes().get(target).commands(), false);
    }

    @Override
    public long offset() {
        return writes;
    }

    @Override
    public void save(String nodes) {
        world.store(host, nodes);
    }

    @Override
    public long masterSilence() {
        return network.now() - lastCopy;
    }
}
