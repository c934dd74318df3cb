package readis.judge;

import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/// The steps that send writes to bring the cluster into a state, such as a new leader or a log that needs compacting.
/// Those that must find a node which serves use [Expectations#progress], and fail as it does.
record Load(World world, Requests requests, Expectations expectations) {

    /// Gives the nodes time to serve a write, but does not demand it.
    void tryToWrite(List<Node> nodes) {
        requests.tryToServe(Operation.Type.PUSH, nodes, Expectations.PROGRESS_MS);
    }

    /// Sends large writes one after another, for as long as they are served.
    void bulk(int count) {
        for (int i = 0; i < count; i++) {
            if (!requests.isServedSoon(Operation.Type.BULK, world.nodes.get(world.clients.leader))
                    && expectations.progress().isEmpty()) {
                return;
            }
        }
    }

    /// Sends large writes for as long as they are served, until each of the nodes has saved or loaded a snapshot.
    void bulkUntilSnapshot(List<Node> nodes) {
        Map<Node, Long> before = nodes.stream().distinct().collect(Collectors.toMap(node -> node, node -> node.snapshots));
        BooleanSupplier isDone = () -> nodes.stream().allMatch(node -> node.snapshots > before.get(node));
        for (long sent = 0; sent < Expectations.STORED_BYTES && !isDone.getAsBoolean(); sent += Clients.BULK_BYTES) {
            Operation write = world.clients.send(Operation.Type.BULK, world.nodes.get(world.clients.leader));
            world.runUntil(() -> write.isAnswered() || isDone.getAsBoolean(), Requests.REPLY_MS);
            if (!write.isAcknowledged()) {
                return;
            }
        }
    }

    /// Lets the clients of 16c send that many numbered commands, if a majority can serve them.
    void keepBusy(RepeatingClients.Kind kind, int commands) {
        expectations.progress().ifPresent(_ ->
                world.repeatingClients.keepBusy(kind, commands, expectations.quorum()));
    }
}
