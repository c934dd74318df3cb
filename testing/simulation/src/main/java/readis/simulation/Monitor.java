package readis.simulation;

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
    private final World world;
    private final Node node;
    private final Durability durability;
    private Map<String, String> info = Map.of();
    private Optional<Map<String, String>> savedSlots = Optional.empty();
    private String role = "";
    private String state = "";
    private boolean isLoaded;
    private boolean hasRestarted;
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
        durability.logged(line);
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
                    world.violate("durability: " + node.name + " restarted with other owners of slots than it knew"));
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
        }
        if (node.isSentinel() && hasLogged) {
            show("sentinel, epoch " + world.elections.epoch(node.name));
            readVotes();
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
        if (world.isTracing) {
            role = hasLogged || isDue ? describeRole() : role;
            show(role + ", offset " + offset);
        }
    }

    private void readRole() {
        String oldId = field("master_replid");
        info = node.inspector().replication();
        String id = field("master_replid");
        if (isPromoted) {
            world.lineage.promoted(node.name,
                    new Position(field("master_replid2"), Long.parseLong(field("second_repl_offset")) - 1), id, isHandover);
        } else if (node.isMaster() && oldId.isEmpty() && hasRestarted) {
            world.lineage.forked(Position.NONE, id, durability.loss());
        } else if (node.isMaster() && !id.equals(oldId)) {
            world.lineage.renamed(oldId, id);
        }
        isPromoted = false;
    }

    private String describeRole() {
        String host = field("master_host");
        return (node.isMaster() ? "master" : "replica of " + world.find(host).map(master -> master.name).orElse(host))
                + (world.isCluster() ? ", epoch " + Client.field(node.report("CLUSTER", "INFO"), "cluster_my_epoch") : "");
    }

    /// A vote request for epoch 0 is never granted, but its reply shows the latest vote.
    private void readVotes() {
        if (world.script.groups().size() == 1) {
            return;
        }
        for (List<Node> group : world.groups()) {
            for (Node master : group) {
                String[] vote = node.report("SENTINEL", "IS-MASTER-DOWN-BY-ADDR", master.ip(), "6379", "0", "monitor")
                        .split(" ", -1);
                if (!vote[1].equals("*")) {
                    world.elections.voted(node.name, "the group of " + group.getFirst().name, vote[1], vote[2]);
                }
            }
        }
    }

    /// Law SIM-7.
    private void checkBuffers() {
        for (Buffer buffer : node.inspector().buffers()) {
            if (buffer.limit() > 0 && buffer.size() > buffer.limit() + BUFFER_SLACK) {
                world.violate("buffer: %s holds %d bytes of %s, with a limit of %d"
                        .formatted(node.name, buffer.size(), buffer.name(), buffer.limit()));
            }
        }
    }

    /// After recovery, the connections that the faults left behind must be closed.
    void checkSockets() {
        int sockets = node.server().openSockets().size();
        if (sockets > 3 * world.nodes.size() + world.workload.connectionsPerNode()) {
            world.violate("buffer: " + node.name + " still has " + sockets + " open sockets");
        }
    }

    /// Replies may have left in the unfinished round, so its promotion counts.
    void stopping(boolean losesPower, boolean isInRound) {
        world.lineage.expectSafeHandover(false);
        if (isLoaded) {
            readRole();
            durability.stopping(losesPower, isInRound);
            savedSlots = world.isCluster() && !isInRound ? Optional.of(Resharding.slots(node)) : Optional.empty();
        }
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
