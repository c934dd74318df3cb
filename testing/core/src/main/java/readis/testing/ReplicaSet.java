package readis.testing;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.command.CommandTable;

/// The replicas and sentinels of a master, and the failovers among them.
final class ReplicaSet {

    private final TestRedis master;
    private final List<TestRedis> replicas = new CopyOnWriteArrayList<>();
    private final List<TestSentinel> sentinels = new CopyOnWriteArrayList<>();
    private volatile boolean hasFailedOver;

    ReplicaSet(TestRedis master) {
        this.master = master;
    }

    /// Starts the replicas and waits until they have the data.
    void startReplicas(int count, TestSettings settings) throws IOException {
        for (int i = 0; i < count; i++) {
            replicas.add(new TestRedis(settings.forReplica()
                    .with("replicaof", List.of(master.host(), String.valueOf(master.port()))), master.group()));
            await("a replica has no link to its master", () -> allFollow(master.port()));
        }
    }

    /// Starts the sentinels and waits until they have discovered the replicas and each other.
    void startSentinels(int count, String masterName, TestSettings settings) throws IOException {
        for (int i = 0; i < count; i++) {
            sentinels.add(new TestSentinel(masterName, master.port(), count / 2 + 1, settings));
        }
        await("the sentinels have not discovered all servers",
                () -> sentinels.stream().allMatch(sentinel -> sentinel.knows(replicas.size(), count - 1)));
        sentinels.forEach(TestSentinel::endDiscovery);
    }

    List<TestRedis> replicas() {
        return List.copyOf(replicas);
    }

    /// The replicas that the test has not closed.
    List<TestRedis> openReplicas() {
        return replicas.stream().filter(TestRedis::isOpen).toList();
    }

    List<TestSentinel> sentinels() {
        return List.copyOf(sentinels);
    }

    private List<TestSentinel> openSentinels() {
        return sentinels.stream().filter(TestSentinel::isOpen).toList();
    }

    void failOver() {
        if (openSentinels().isEmpty() || openReplicas().isEmpty()) {
            // FAILOVER pauses writes until any one replica has caught up. If CLIENT PAUSE stalls them all, this throws
            // with that cause while the master still accepts writes.
            leastPausedReplica(master, openReplicas().stream()).ifPresent(TestRedis::awaitMaster);
            master.control().require("FAILOVER");
            hasFailedOver = true;
            await("no replica has taken over", () -> {
                Map<String, String> state = master.replication();
                return "up".equals(state.get("master_link_status"))
                        && "no-failover".equals(state.get("master_failover_state"));
            });
        } else {
            // Makes the sentinels prefer this server in the next failover. They need CONFIG too.
            master.control().requireAsClient("CONFIG", "SET", "replica-priority", "1");
            hasFailedOver = true;
            promote(port -> port != master.port());
        }
    }

    /// The connected replica of `master` among `servers` that CLIENT PAUSE delays the least.
    static Optional<TestRedis> leastPausedReplica(TestRedis master, Stream<TestRedis> servers) {
        return servers.filter(redis -> redis.server().isRunning() && redis.follows(master.port()))
                .min(Comparator.comparing(replica -> replica.server().remainingPause()));
    }

    /// Undoes [#failOver], if there was one.
    void failBack() {
        if (!hasFailedOver) {
            return;
        }
        if (openSentinels().isEmpty()) {
            master.awaitMaster();
            master.control().require("REPLICAOF", "NO", "ONE");
            attachAllTo(master.port());
        } else {
            promote(port -> port == master.port());
        }
        hasFailedOver = false;
    }

    /// Requests failovers until all sentinels name a master with a `wanted` port. A sentinel refuses the request while
    /// its information about the replicas is out of date.
    private void promote(IntPredicate wanted) {
        master.group().awaitReplicas();
        TestSentinel leader = openSentinels().getFirst();
        await("the sentinels have not promoted a replica", () -> {
            if (leader.isFailingOver()) {
                return false;
            }
            int port = leader.masterPort();
            if (!wanted.test(port)) {
                leader.requestFailover();
                return false;
            }
            return openSentinels().stream().allMatch(sentinel -> sentinel.masterPort() == port);
        });
        // Demotes the old master and disconnects its clients, as a sentinel would after several seconds.
        attachAllTo(leader.masterPort());
        others(leader.masterPort()).forEach(server -> server.faults().cutConnections());
    }

    private void attachAllTo(int port) {
        others(port).forEach(server -> server.control().require("REPLICAOF", master.host(), String.valueOf(port)));
        await("a replica has no link to its new master", () -> allFollow(port));
    }

    /// Replicas and sentinels are clients of the other servers, so `rename-command` may be why they get no further.
    private void await(String failure, BooleanSupplier condition) {
        ServerGroup.await(() -> {
            List<String> renamed = master.server().inspect(server -> renamedCommands(server.table()));
            return renamed.isEmpty() ? failure
                    : "rename-command hides %s from the other servers, and %s".formatted(renamed, failure);
        }, condition::getAsBoolean, Boolean::booleanValue);
    }

    private static List<String> renamedCommands(CommandTable table) {
        return table.commands().stream()
                .filter(command -> !table.called(Bytes.of(command.name())).equals(Optional.of(command)))
                .map(command -> command.name().toUpperCase(Locale.ROOT)).toList();
    }

    private boolean allFollow(int port) {
        return others(port).allMatch(server -> server.follows(port));
    }

    private Stream<TestRedis> others(int port) {
        return Stream.concat(Stream.of(master), openReplicas().stream()).filter(server -> server.port() != port);
    }

    void close() {
        Cleanup.all(Stream.concat(sentinels.stream().map(sentinel -> sentinel::close),
                replicas.stream().map(replica -> replica::close)));
    }
}
