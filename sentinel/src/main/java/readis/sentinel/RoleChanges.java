package readis.sentinel;

import java.util.List;
import readis.protocol.Request;

/// Promotes a server or makes it a replica (Redis: `sentinelSendSlaveOf`).
///
/// In one transaction the server changes its role, rewrites its configuration file and disconnects its clients, which then
/// look up the master again. The replies are ignored; the next INFO shows the outcome.
final class RoleChanges {

    private final SentinelState state;

    RoleChanges(SentinelState state) {
        this.state = state;
    }

    void replicate(Instance instance, ServerAddress master) {
        send(instance, state.announced(master), String.valueOf(master.port()));
    }

    void promote(Instance instance) {
        send(instance, "NO", "ONE");
    }

    private static void send(Instance instance, String host, String port) {
        List<Request> transaction = List.of(
                instance.request("MULTI"),
                instance.request("SLAVEOF", host, port),
                instance.request("CONFIG", "REWRITE"),
                instance.request("CLIENT", "KILL", "TYPE", "normal"),
                instance.request("CLIENT", "KILL", "TYPE", "pubsub"),
                instance.request("EXEC"));
        transaction.forEach(request -> instance.link.send(request, _ -> { }));
    }
}
