package readis.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import readis.server.ServerInspector;
import readis.server.ServerInspector.Buffer;
import readis.simulation.Lineage.Position;

/// Watches one node's log and its state after every round, and feeds the checkers.
final class Monitor {

    private static final Pattern ACK = Pattern.compile("REPLCONF\r\n.3\r\nACK\r\n.\\d+\r\n(\\d{1,18})");
    private static final long PERIOD_MS = 500;

    /// Under load, data is compared at multiples of this offset. All nodes therefore pick the same samples.
    private static final int SAMPLED_OFFSETS = 29;

    /// A buffer's limit is enforced at the next tick at the latest.
    private static final long BUFFER_SLACK = 32 * 1024;

    final ScriptedWrites scriptedWrites;
    final SavedState saved;
    final Confirmations confirmations;
    final Isolation isolation;
    final DataAge dataAge;
    final SlotCoverage coverage;
    final KeyHistory keys;

    /// The replication links on which this node is or was the master.
    final List<ReplicationLink> replicas = new ArrayList<>();
    private final World world;
    private final Node node;
    private final Durability durability;
    private Map<String, String> info = Map.of();
    private Optional<Map<String, String>> savedSlots = Optional.empty();
    private String shard;
    private String role = "";
    private String state = "";
    private boolean isLoaded;
    private boolean hasRestarted;
    private boolean wasMaster;
    private boolean hasLogged;
    private boolean isPromoted;
    private boolean isHandover;
    private long changes;
    private long offset;
    private long nextCheck;

    Monitor(World world, Node node) {
        this.world = world;
        this.node = node;
        durability = new Durability(world, node);
        scriptedWrites = new ScriptedWrites(world, node);
        saved = new SavedState(world, node);
        confirmations = new Confirmations(world, node);
        isolation = new Isolation(world, node);
        dataAge = new DataAge(world, node);
        coverage = new SlotCoverage(world, node);
        keys = new KeyHistory(world, node);
        shard = node.name;
    }

    /// The [shard][Lineage] of this node's latest master, or else its own name.
    String shard() {
        return shard;
    }

    /// The node has acknowledged an append of the workload.
    void acknowledged(History.Operation append) {
        if (isLoaded) {
            isolation.accepted(append.start());
            if (durability.syncs("always")) {
                confirmations.promisedOnDisk(append.token(), "appendfsync always");
            }
        }
    }

    /// A field of INFO replication that changes only with a log line; empty while the node is down.
    String field(String name) {
        return info.getOrDefault(name, "");
    }

    Position position() {
        return new Position(field("master_replid"), offset);
    }

    void logged(String line) {
        boolean isFailover = line.startsWith("+promoted-slave") || line.startsWith("Failover election won")
                || line.startsWith("MASTER MODE enabled (failover request");
        world.record(isFailover ? Run.Kind.FAILOVER : Run.Kind.LOG, node.name, line);
        world.elections.logged(node.name, line);
        world.sentinelElections.logged(node, line);
        world.clusterElections.logged(node, line);
        world.wire.logged(node, line);
        durability.logged(line);
        dataAge.logged(line);
        hasLogged = true;
        isPromoted |= line.startsWith("Setting secondary replication ID");
        if (line.startsWith("MASTER MODE enabled (failover request") || line.endsWith("manual failover can start.")) {
            isHandover = true;
        } else if (line.startsWith("Manual failover timed out") || line.startsWith("Connecting to MASTER")) {
            isHandover = false;
        } else if (line.startsWith("Ready to accept connections tcp")) {
            isLoaded = true;
            durability.recovered();
            scriptedWrites.check(durability.loss());
        } else if (line.endsWith("sync: Finished with success")) {
            scriptedWrites.check("a full resync replaced its data, and replication is asynchronous");
        } else if (line.startsWith("Node configuration loaded")) {
            savedSlots.filter(slots -> !slots.equals(Resharding.slots(node))).ifPresent(_ ->
                    world.violate("durability: " + node.name + " restarted with different slot owners than before"));
            savedSlots = Optional.empty();
        } else if (line.contains("This is a bug of Readis") || line.contains("== CRITICAL ==")) {
            world.violate("exception: " + node.name + " logged " + line);
        }
    }

    /// The node has written to a socket. An ACK that was queued in an earlier round promises nothing new.
    void sent(Supplier<String> bytes, boolean isReply) {
        if (!isLoaded || !node.inspector().hasUnwrittenAof()) {
            return;
        }
        if (isReply) {
            durability.replied();
        } else if (ACK.matcher(bytes.get()).results().anyMatch(ack -> Long.parseLong(ack.group(1)) > offset)) {
            durability.acknowledgedUnwritten();
        }
    }

    void roundEnded() {
        boolean isDue = world.now() >= nextCheck;
        if (isDue) {
            nextCheck = world.now() + PERIOD_MS;
            checkBuffers();
            if (world.isCluster() && isLoaded) {
                saved.checkSlots();
            }
        }
        isolation.roundEnded();
        if (node.isSentinel() && hasLogged) {
            show("sentinel, epoch " + world.elections.epoch(node.name));
        } else if (isLoaded) {
            observe(isDue);
        }
        hasLogged = false;
    }

    private void observe(boolean isDue) {
        if (hasLogged) {
            readRole();
        }
        ServerInspector server = node.inspector();
        if (hasLogged || changes != server.changes() || offset != server.offset()) {
            changes = server.changes();
            offset = server.offset();
            world.lineage.reached(position());
            durability.changed();
            scriptedWrites.changed();
            if (!world.workload.isRunning() || offset % SAMPLED_OFFSETS == 0) {
                world.datasets.check(node);
            }
        }
        durability.roundEnded();
        keys.roundEnded();
        if (world.isCluster()) {
            dataAge.roundEnded();
            coverage.roundEnded();
        }
        if (world.isTracing) {
            role = hasLogged || isDue ? describeRole() : role;
            show(role + ", offset " + offset);
        }
    }

    private void readRole() {
        String oldId = field("master_replid");
        boolean wasReplica = field("role").equals("slave");
        info = node.inspector().replication();
        String id = field("master_replid");
        shard = world.find(field("master_host")).map(master -> master.monitor.shard).orElse(shard);
        if (isPromoted || (wasReplica && node.isMaster())) {
            promoted(id);
        } else if (oldId.isEmpty() && hasRestarted) {
            world.lineage.forked(shard, Position.NONE, id, durability.loss());
        } else if (node.isMaster() && !id.equals(oldId)) {
            world.lineage.renamed(shard, oldId, id);
        } else {
            world.lineage.forked(shard, Position.NONE, id, node.name + " had not finished a full resync");
        }
        if (oldId.isEmpty() && wasMaster) {
            world.lineage.upset(shard, world.now(), node.name + " restarted");
        }
        isPromoted = false;
    }

    private void promoted(String id) {
        Position parent = new Position(field("master_replid2"), Long.parseLong(field("second_repl_offset")) - 1);
        confirmations.promoted(parent);
        world.lineage.promoted(shard, node.name, parent, id, isHandover);
        world.lineage.upset(shard, world.now(), node.name + " was promoted");
        if (world.isCluster()) {
            world.clusterElections.promoted(node);
        }
    }

    private String describeRole() {
        String host = field("master_host");
        return (node.isMaster() ? "master" : "replica of " + world.find(host).map(master -> master.name).orElse(host))
                + (world.isCluster() ? ", epoch " + Client.field(node.report("CLUSTER", "INFO"), "cluster_my_epoch") : "");
    }

    /// Law SIM-7.
    private void checkBuffers() {
        for (Buffer buffer : node.inspector().buffers()) {
            if (buffer.limit() > 0 && buffer.size() > buffer.limit() + BUFFER_SLACK) {
                world.violate("buffer: %s holds %s bytes of %s, with a limit of %s"
                        .formatted(node.name, buffer.size(), buffer.name(), buffer.limit()));
            }
        }
    }

    /// Replies may have left in the unfinished round, so its promotion counts.
    void stopping(boolean losesPower, boolean isInRound) {
        world.lineage.expectSafeHandover(shard, false);
        if (isLoaded) {
            readRole();
            wasMaster = node.isMaster();
            durability.stopping(losesPower, isInRound);
            savedSlots = world.isCluster() && !isInRound ? Optional.of(Resharding.slots(node)) : Optional.empty();
        }
        saved.stopping();
        keys.stopping();
        dataAge.stopping();
        confirmations.forget();
        isLoaded = false;
        hasRestarted = true;
        info = Map.of();
        show("down");
    }

    private void show(String next) {
        if (world.isTracing && !next.equals(state)) {
            state = next;
            world.record(Run.Kind.STATE, node.name, state);
        }
    }
}
