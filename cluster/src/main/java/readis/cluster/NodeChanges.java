package readis.cluster;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedSet;
import readis.protocol.Bytes;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;

/// The CLUSTER subcommands that change membership, roles and epochs, or look up one node or slot (law CLU-22).
final class NodeChanges {

    private final ClusterContext cluster;
    private final ClusterBus bus;

    NodeChanges(ClusterContext cluster, ClusterBus bus) {
        this.cluster = cluster;
        this.bus = bus;
    }

    /// The master that a request names by its id.
    ClusterNode master(Request request) {
        ClusterNode node = named(request);
        if (node.isReplica()) {
            throw SlotChanges.error("The specified node is not a master");
        }
        return node;
    }

    static long integer(Bytes word) {
        OptionalLong number = Integers.parse(word);
        return number.orElseThrow(() -> new CommandException(Errors.NOT_AN_INTEGER));
    }

    /// COUNTKEYSINSLOT.
    Reply countKeys(Request request) {
        long slot = integer(request.word(2));
        if (slot < 0 || slot >= HashSlot.COUNT) {
            throw SlotChanges.error("Invalid slot");
        }
        return Reply.integer(cluster.index().keys((int) slot).size());
    }

    /// GETKEYSINSLOT.
    Reply keys(Request request) {
        long slot = integer(request.word(2));
        long max = integer(request.word(3));
        if (slot < 0 || slot >= HashSlot.COUNT || max < 0) {
            throw SlotChanges.error("Invalid slot or number of keys");
        }
        SequencedSet<Bytes> keys = cluster.index().keys((int) slot);
        return new Reply.Array(keys.stream().limit(max).<Reply>map(Reply::bulk).toList());
    }

    /// SAVECONFIG.
    Reply save() {
        try {
            cluster.updateHealth();
            bus.save();
            return Reply.OK;
        } catch (IOException failed) {
            throw SlotChanges.error("error saving the cluster node config: " + failed.getMessage());
        }
    }

    /// BUMPEPOCH.
    Reply bumpEpoch() {
        boolean isNew = cluster.map().bumpConfigEpoch();
        return Reply.simple((isNew ? "BUMPED " : "STILL ") + cluster.myself().configEpoch());
    }

    /// SET-CONFIG-EPOCH, with which tools give each node of a new cluster an epoch of its own.
    Reply setEpoch(Request request) {
        long epoch = integer(request.word(2));
        ClusterMap map = cluster.map();
        if (epoch < 0) {
            throw SlotChanges.error("Invalid config epoch specified: " + epoch);
        }
        if (map.nodes().size() > 1) {
            throw SlotChanges.error("The user can assign a config epoch only when the node does not know any other node.");
        }
        if (map.myself().configEpoch() != 0) {
            throw SlotChanges.error("Node config epoch is already non-zero");
        }
        map.myself().setConfigEpoch(epoch);
        map.epochs().observe(epoch);
        return Reply.OK;
    }

    /// RESET: forgets all other nodes and all slots. HARD also takes a new ID and clears the epochs.
    Reply reset(Request request) {
        requireAtMost(3, request);
        boolean isHard = request.size() > 2 && request.word(2).equalsIgnoreCase("hard");
        if (request.size() > 2 && !isHard && !request.word(2).equalsIgnoreCase("soft")) {
            throw new CommandException(Errors.SYNTAX);
        }
        ClusterNode myself = cluster.myself();
        if (myself.isMaster() && cluster.database().size() > 0) {
            throw SlotChanges.error("CLUSTER RESET can't be called with master nodes containing keys");
        }
        bus.manualFailover().reset();
        bus.members().leaveCluster();
        if (isHard) {
            cluster.map().epochs().reset();
            cluster.map().rename(myself, cluster.newId());
            myself.setShardId(cluster.newId());
            myself.setConfigEpoch(0);
        }
        if (myself.isReplica()) {
            myself.promote();
            cluster.host().promote();
            cluster.keyspace().clear();
        }
        return Reply.OK;
    }

    private static void requireAtMost(int words, Request request) {
        if (request.size() > words) {
            throw new CommandException(Errors.badSubcommandCall("cluster", request));
        }
    }

    /// The node that a request names by its id.
    private ClusterNode named(Request request) {
        String id = request.word(2).toString();
        return cluster.map().node(id).orElseThrow(() -> SlotChanges.error("Unknown node " + id));
    }

    /// MEET: starts a handshake that joins the other node's cluster with this one.
    Reply meet(Request request) {
        requireAtMost(5, request);
        String ip = request.word(2).toString();
        long port = port(request.word(3), "base");
        long busPort = request.size() > 4 ? port(request.word(4), "bus") : port + Ports.BUS_OFFSET;
        Optional<String> address = bus.normalized(ip);
        if (address.isEmpty() || !isPort(port) || !isPort(busPort)) {
            throw SlotChanges.error("Invalid node address specified: %s:%s".formatted(ip, request.word(3)));
        }
        bus.members().meet(address.get(), Ports.of((int) port, cluster.host().isBusTls(), (int) busPort));
        return Reply.OK;
    }

    private static long port(Bytes word, String kind) {
        return Integers.parse(word).orElseThrow(() ->
                SlotChanges.error("Invalid %s port specified: %s".formatted(kind, word)));
    }

    private static boolean isPort(long number) {
        return number > 0 && number <= Ports.HIGHEST;
    }

    /// FORGET. Heartbeats spread the removal for one minute.
    Reply forget(Request request) {
        ClusterMap map = cluster.map();
        if (map.node(request.word(2).toString()).isEmpty()
                && bus.members().forgotten().has(request.word(2).toString(), cluster.now())) {
            return Reply.OK;
        }
        ClusterNode node = named(request);
        if (node == map.myself()) {
            throw SlotChanges.error("I tried hard but I can't forget myself...");
        }
        if (map.myself().isReplicaOf(node)) {
            throw SlotChanges.error("Can't forget my master!");
        }
        bus.members().forget(node);
        return Reply.OK;
    }

    /// REPLICATE: this node becomes a replica of another one.
    Reply replicate(Request request) {
        ClusterNode myself = cluster.myself();
        ClusterNode node = named(request);
        if (node == myself) {
            throw SlotChanges.error("Can't replicate myself");
        }
        if (node.isReplica()) {
            throw SlotChanges.error("I can only replicate a master, not a replica.");
        }
        if (myself.isMaster() && (myself.slotCount() != 0 || cluster.database().size() != 0)) {
            throw SlotChanges.error("To set a master the node must be empty and without assigned slots.");
        }
        bus.roles().markOtherShards();
        bus.roles().follow(node);
        return Reply.OK;
    }

    /// COUNT-FAILURE-REPORTS.
    Reply countReports(Request request) {
        return Reply.integer(bus.detector().reports(named(request)));
    }

    /// FAILOVER: replaces this replica's master. FORCE skips the agreement with the master, TAKEOVER also the election.
    Reply failOver(Request request) {
        requireAtMost(3, request);
        String option = request.size() > 2 ? request.word(2).toLowerCase().toString() : "";
        if (request.size() > 2 && !option.equals("force") && !option.equals("takeover")) {
            throw new CommandException(Errors.SYNTAX);
        }
        ClusterNode myself = cluster.myself();
        if (myself.isMaster()) {
            throw SlotChanges.error("You should send CLUSTER FAILOVER to a replica");
        }
        ClusterNode master = myself.master()
                .orElseThrow(() -> SlotChanges.error("I'm a replica but my master is unknown to me"));
        if (option.isEmpty() && (master.is(NodeFlag.FAIL) || !bus.links().isConnected(master))) {
            throw SlotChanges.error("Master is down or failed, please use CLUSTER FAILOVER FORCE");
        }
        startFailover(master, option);
        return Reply.OK;
    }

    private void startFailover(ClusterNode master, String option) {
        switch (option) {
            case "takeover" -> {
                cluster.notices().notice("Taking over the master (user request).");
                cluster.map().bumpConfigEpoch();
                bus.roles().replaceMaster();
            }
            case "force" -> {
                cluster.notices().notice("Forced failover user request accepted.");
                bus.manualFailover().begin(true);
            }
            default -> {
                cluster.notices().notice("Manual failover user request accepted.");
                bus.manualFailover().begin(false);
                bus.sender().send(MessageType.MFSTART, master);
            }
        }
    }
}
