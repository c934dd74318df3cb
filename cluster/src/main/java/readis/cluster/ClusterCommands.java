package readis.cluster;

import static readis.protocol.command.AclCategory.CONNECTION;
import static readis.protocol.command.CommandFlag.ADMIN;
import static readis.protocol.command.CommandFlag.FAST;
import static readis.protocol.command.CommandFlag.LOADING;
import static readis.protocol.command.CommandFlag.NOSCRIPT;
import static readis.protocol.command.CommandFlag.NO_ASYNC_LOADING;
import static readis.protocol.command.CommandFlag.STALE;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandHandler;

/// The rows of CLUSTER, ASKING, READONLY and READWRITE (Redis: `clusterCommand`).
///
/// The rows exist on a standalone server too, where they return an error: monitoring tools send CLUSTER INFO to every
/// server, and give up on an unknown command.
final class ClusterCommands {

    private static final Reply.Error DISABLED = Reply.error("ERR This instance has cluster support disabled");
    private static final String CHANGING = "nondeterministic_output";
    private static final String EACH_NODE = "O(N) where N is the total number of Cluster nodes";
    private static final String EACH_REPLICA = "O(N) where N is the number of replicas.";
    private static final String EACH_SLOT = "O(N) where N is the total number of hash slot arguments";
    private static final String EACH_RANGE =
            "O(N) where N is the total number of the slots between the start slot and end slot arguments.";

    private final ClusterContext cluster;
    private final NodeReports reports;
    private final SlotChanges slots;
    private final NodeChanges nodes;

    ClusterCommands(ClusterContext cluster, ClusterBus bus) {
        this.cluster = cluster;
        reports = new NodeReports(cluster, bus);
        slots = new SlotChanges(cluster, bus);
        nodes = new NodeChanges(cluster, bus);
    }

    List<Command> rows() {
        return List.of(
                Command.named("cluster").group("cluster").since("3.0.0").summary("A container for Redis Cluster commands.")
                        .complexity("Depends on subcommand.").arity(-2)
                        .holds(Stream.of(aboutNodes(), aboutSlots(), changesOfNodes(), changesOfSlots())
                                .flatMap(List::stream).toArray(Command[]::new)),
                ofConnection("asking", "Signals that a cluster client is following an -ASK redirect.").flags(FAST)
                        .runs(setsFlag(client -> client.setAsksNext(true))),
                ofConnection("readonly", "Enables read-only queries for a connection to a Redis Cluster replica node.")
                        .flags(LOADING, STALE, FAST).runs(setsFlag(client -> client.setReadOnly(true))),
                ofConnection("readwrite", "Enables read-write queries for a connection to a Reids Cluster replica node.")
                        .flags(LOADING, STALE, FAST).runs(setsFlag(client -> client.setReadOnly(false))));
    }

    private static Command.Row ofConnection(String name, String summary) {
        return Command.named(name).group("cluster").since("3.0.0").summary(summary).categories(CONNECTION);
    }

    private static Command.Row query(String name, String since, String summary) {
        return Command.named(name).group("cluster").since(since).summary(summary).flags(STALE);
    }

    private static Command.Row change(String name, String since, String summary) {
        return query(name, since, summary).flags(ADMIN, STALE, NO_ASYNC_LOADING);
    }

    /// Completes a row with a handler that runs only in cluster mode.
    private Command runs(Command.Row row, Function<Request, Reply> reply) {
        return runs(row, (request, _) -> reply.apply(request));
    }

    /// The same for a reply with ports, which depend on whether the client uses TLS.
    private Command runs(Command.Row row, BiFunction<Request, Boolean, Reply> reply) {
        return row.runs((session, request) -> {
            if (!cluster.isOn()) {
                return DISABLED;
            }
            cluster.applySettings();
            return reply.apply(request, cluster.host().isTls(session));
        });
    }

    private CommandHandler setsFlag(Consumer<ClusterClient> setter) {
        return (session, _) -> {
            if (!cluster.isOn()) {
                return DISABLED;
            }
            setter.accept(ClusterClient.of(session));
            return Reply.OK;
        };
    }

    private List<Command> aboutNodes() {
        return List.of(
                runs(query("info", "3.0.0", "Returns information about the state of a node.").tips(CHANGING),
                        _ -> reports.info()),
                runs(query("nodes", "3.0.0", "Returns the cluster configuration for a node.").complexity(EACH_NODE)
                        .tips(CHANGING),
                        (_, isTls) -> reports.nodes(isTls)),
                runs(query("links", "7.0.0", "Returns a list of all TCP links to and from peer nodes.")
                        .complexity(EACH_NODE).tips(CHANGING),
                        _ -> reports.links()),
                runs(query("myid", "3.0.0", "Returns the ID of a node."),
                        _ -> Reply.bulk(cluster.myself().id())),
                runs(query("myshardid", "7.2.0", "Returns the shard ID of a node.").tips(CHANGING),
                        _ -> Reply.bulk(cluster.myself().shardId())),
                runs(query("replicas", "5.0.0", "Lists the replica nodes of a master node.").complexity(EACH_REPLICA)
                        .syntax("node-id").flags(ADMIN, STALE).tips(CHANGING),
                        (request, isTls) -> reports.replicasOf(nodes.master(request), isTls)),
                runs(query("slaves", "3.0.0", "Lists the replica nodes of a master node.").complexity(EACH_REPLICA)
                        .syntax("node-id").flags(ADMIN, STALE).tips(CHANGING).deprecated("5.0.0", "`CLUSTER REPLICAS`"),
                        (request, isTls) -> reports.replicasOf(nodes.master(request), isTls)),
                runs(query("count-failure-reports", "3.0.0",
                        "Returns the number of active failure reports active for a node.")
                        .complexity("O(N) where N is the number of failure reports").syntax("node-id").flags(ADMIN, STALE)
                        .tips(CHANGING),
                        nodes::countReports),
                runs(query("help", "5.0.0", "Returns helpful text about the different subcommands.")
                        .flags(LOADING, STALE),
                        _ -> ClusterHelp.TEXT));
    }

    private List<Command> aboutSlots() {
        return List.of(
                runs(query("slots", "3.0.0", "Returns the mapping of cluster slots to nodes.").complexity(EACH_NODE)
                        .flags(LOADING, STALE).tips(CHANGING).changed("4.0.0", "Added node IDs.")
                        .changed("7.0.0", "Added additional networking metadata field.")
                        .deprecated("7.0.0", "`CLUSTER SHARDS`"),
                        (_, isTls) -> reports.slots(isTls)),
                runs(query("shards", "7.0.0", "Returns the mapping of cluster slots to shards.")
                        .complexity("O(N) where N is the total number of cluster nodes").flags(LOADING, STALE)
                        .tips(CHANGING),
                        _ -> reports.shards()),
                runs(query("keyslot", "3.0.0", "Returns the hash slot for a key.")
                        .complexity("O(N) where N is the number of bytes in the key").syntax("key:string"),
                        request -> Reply.integer(HashSlot.of(request.word(2)))),
                runs(query("countkeysinslot", "3.0.0", "Returns the number of keys in a hash slot.")
                        .syntax("slot:integer"),
                        nodes::countKeys),
                runs(query("getkeysinslot", "3.0.0", "Returns the key names in a hash slot.")
                        .complexity("O(N) where N is the number of requested keys").syntax("slot:integer count:integer")
                        .tips(CHANGING),
                        nodes::keys));
    }

    private List<Command> changesOfNodes() {
        return List.of(
                runs(change("meet", "3.0.0", "Forces a node to handshake with another node.")
                        .syntax("ip port:integer [cluster-bus-port:integer]@4.0.0")
                        .changed("4.0.0", "Added the optional `cluster_bus_port` argument."),
                        nodes::meet),
                runs(change("forget", "3.0.0", "Removes a node from the nodes table.").syntax("node-id"), nodes::forget),
                runs(change("replicate", "3.0.0", "Configure a node as replica of a master node.").syntax("node-id"),
                        nodes::replicate),
                runs(change("failover", "3.0.0", "Forces a replica to perform a manual failover of its master.")
                        .syntax("[options=FORCE | TAKEOVER]"),
                        nodes::failOver),
                runs(change("reset", "3.0.0", "Resets a node.").flags(ADMIN, NOSCRIPT, STALE)
                        .complexity("O(N) where N is the number of known nodes. "
                                + "The command may execute a FLUSHALL as a side effect.")
                        .syntax("[reset-type=HARD | SOFT]"),
                        nodes::reset),
                runs(change("saveconfig", "3.0.0", "Forces a node to save the cluster configuration to disk."),
                        _ -> nodes.save()),
                runs(change("bumpepoch", "3.0.0", "Advances the cluster config epoch.").tips(CHANGING),
                        _ -> nodes.bumpEpoch()),
                runs(change("set-config-epoch", "3.0.0", "Sets the configuration epoch for a new node.")
                        .syntax("config-epoch:integer"),
                        nodes::setEpoch));
    }

    private List<Command> changesOfSlots() {
        return List.of(
                runs(change("addslots", "3.0.0", "Assigns new hash slots to a node.").complexity(EACH_SLOT)
                        .syntax("slot:integer..."),
                        request -> slots.changeSlots(request, true)),
                runs(change("addslotsrange", "7.0.0", "Assigns new hash slot ranges to a node.").complexity(EACH_RANGE)
                        .syntax("<range=start-slot:integer end-slot:integer>..."),
                        request -> slots.changeRanges(request, true)),
                runs(change("delslots", "3.0.0", "Sets hash slots as unbound for a node.").complexity(EACH_SLOT)
                        .syntax("slot:integer..."),
                        request -> slots.changeSlots(request, false)),
                runs(change("delslotsrange", "7.0.0", "Sets hash slot ranges as unbound for a node.")
                        .complexity(EACH_RANGE).syntax("<range=start-slot:integer end-slot:integer>..."),
                        request -> slots.changeRanges(request, false)),
                runs(change("flushslots", "3.0.0", "Deletes all slots information from a node."),
                        _ -> slots.flush()),
                runs(change("setslot", "3.0.0", "Binds a hash slot to a node.")
                        .syntax("slot:integer <subcommand=IMPORTING importing{node-id} | MIGRATING migrating{node-id}"
                                + " | NODE node{node-id} | STABLE>"),
                        slots::set));
    }
}
