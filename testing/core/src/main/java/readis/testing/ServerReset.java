package readis.testing;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The steps of [TestRedis#reset], for a server and the replicas that were started with it.
final class ServerReset {

    private static final String NAMESPACE_RULE = "namespace=";

    private final TestRedis redis;
    private final List<TestRedis> all;

    ServerReset(TestRedis redis) {
        this.redis = redis;
        all = Stream.concat(redis.replicaSet().openReplicas().stream(), Stream.of(redis)).toList();
    }

    void run() {
        // Undoing a failover needs servers that are not paused, and a delayed command may pause them again.
        all.forEach(ServerReset::endPause);
        all.forEach(server -> server.faults().end());
        all.forEach(ServerReset::endPause);
        all.forEach(server -> server.client().reset());
        redis.group().resetClock();
        // A replica that a client has promoted gets nothing from its former master.
        all.stream().filter(server -> server.equals(redis) || server.isMaster()).forEach(ServerReset::empty);
        all.forEach(TestRedis::awaitMaster);
        all.forEach(server -> server.commandLog().clear());
    }

    /// One of the commands that have waited may be another CLIENT PAUSE.
    private static void endPause(TestRedis redis) {
        ServerGroup.await("the server is still paused by a failover, a shutdown or a client", () -> {
            if (!redis.server().isPaused()) {
                return true;
            }
            redis.control().require("CLIENT", "UNPAUSE");
            redis.server().drain();
            // On a frozen clock, the pause of a CLUSTER FAILOVER would never time out.
            redis.unfreezeTime();
            return false;
        });
    }

    /// A replica that answers MASTERDOWN serves no data until it has that of a master.
    private static void empty(TestRedis redis) {
        ServerControl control = redis.control();
        control.tolerate("MASTERDOWN .*", "FLUSHALL", "SYNC");
        control.tolerate("MASTERDOWN .*", "FUNCTION", "FLUSH", "SYNC");
        if (redis.isMaster()) {
            deleteNamespacesWithoutUsers(control);
        }
    }

    /// NAMESPACES is unknown if its module has been unloaded.
    private static void deleteNamespacesWithoutUsers(ServerControl control) {
        List<?> names = (List<?>) control.tolerate("ERR unknown command .*", "NAMESPACES").map(DirectClient::value)
                .orElse(List.of());
        if (!names.isEmpty()) {
            Set<String> used = namespacesOfUsers(control);
            names.stream().map(String::valueOf).filter(name -> !used.contains(name))
                    .forEach(name -> control.require("NSDEL", name, "KEEP"));
        }
    }

    /// A rule may have the namespace's definition after a comma.
    private static Set<String> namespacesOfUsers(ServerControl control) {
        List<?> users = (List<?>) DirectClient.value(control.require("ACL", "LIST"));
        return users.stream().flatMap(user -> Stream.of(user.toString().split(" ")))
                .filter(rule -> rule.startsWith(NAMESPACE_RULE))
                .map(rule -> rule.substring(NAMESPACE_RULE.length()).replaceFirst(",.*", "")).collect(Collectors.toSet());
    }
}
