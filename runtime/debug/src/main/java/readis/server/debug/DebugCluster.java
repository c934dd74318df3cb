package readis.server.debug;

import java.util.List;
import readis.cluster.Cluster;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;

/// The DEBUG subcommands that inject faults into the cluster bus.
final class DebugCluster {

    private final Cluster cluster;

    DebugCluster(Cluster cluster) {
        this.cluster = cluster;
    }

    List<DebugSubcommand> subcommands() {
        return List.of(
                new DebugSubcommand("CLUSTERLINK KILL <to|from|all> <node-id>", 5, 5, (_, request) -> kill(request),
                        "Kills the link based on the direction to/from (both) with the provided node."),
                new DebugSubcommand("DROP-CLUSTER-PACKET-FILTER <packet-type>", 3, 3, (_, request) -> drop(request),
                        "Drop all packets that match the filtered type. Set to -1 allow all packets."));
    }

    private Reply kill(Request request) {
        if (!request.word(2).equalsIgnoreCase("kill")) {
            throw new CommandException(Errors.badSubcommandCall("debug", request));
        }
        if (!cluster.isEnabled()) {
            return Reply.error("ERR Debug option only available for cluster mode enabled setup!");
        }
        return cluster.bus().cut(request.word(4).toString(), request.word(3).toLowerCase().toString());
    }

    private Reply drop(Request request) {
        long type = Integers.parse(request.word(2)).orElseThrow(() -> new CommandException(Errors.NOT_AN_INTEGER));
        cluster.bus().drop(type);
        return Reply.OK;
    }
}
