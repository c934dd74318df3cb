package readis.cluster;

import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Session;
import readis.storage.Database;
import readis.storage.Value;

/// What a cluster node needs from the server that hosts it.
public interface ClusterHost {

    /// The port for plain-text clients; 0 if there is none.
    int port();

    /// The port for TLS clients; 0 if there is none.
    default int tlsPort() {
        return 0;
    }

    /// The `tls-cluster` setting. It makes the TLS port the one by which nodes know each other.
    default boolean isBusTls() {
        return false;
    }

    /// The `tls-replication` setting. It makes a replica connect to its master's TLS port.
    default boolean isReplicationTls() {
        return false;
    }

    /// Whether this client uses TLS, and so must be directed to TLS ports.
    default boolean isTls(Session session) {
        return false;
    }

    /// How many times per second the server ticks: the `hz` setting.
    default int ticksPerSecond() {
        return 10;
    }

    /// The replication offset.
    long offset();

    /// Writes `nodes.conf` and returns once it is durable.
    void save(String nodes) throws IOException;

    /// Visits the commands that the client has queued since MULTI.
    void forEachQueued(Session session, BiConsumer<Command, Request> visitor);

    /// Whether the client is between MULTI and EXEC.
    boolean isInTransaction(Session session);

    /// Whether the running script may access keys of several slots.
    boolean mayScriptCrossSlots();

    /// Ends all subscriptions to the matching shard channels.
    void endShardSubscriptions(Predicate<Bytes> isLost);

    /// Unblocks a client with this reply.
    void unblock(Session session, Reply reply);

    /// Makes the server a replica of that address, unless it is one already.
    void follow(String host, int port);

    /// Makes the server a master that keeps its data.
    void promote();

    /// Whether the server is loading its dataset.
    boolean isLoading();

    /// Whether the server has synced with the master at that address, and its replication link is up. The default suits a
    /// host that has no data to copy.
    default boolean isSyncedWith(String host, int port) {
        return true;
    }

    /// Milliseconds since anything arrived from the master.
    long masterSilence();

    /// Milliseconds between a master's replication PINGs.
    long masterPingPeriod();

    /// Pauses or resumes everything that would advance the replication offset.
    void holdWrites(boolean wanted);

    /// Delivers a message that was published on another node to the local subscribers.
    void publish(boolean isSharded, Bytes channel, Bytes text);

    /// Delivers a message that the same module sent from another node.
    default void receivedForModule(long module, Bytes message) {
    }

    /// Serializes a value as DUMP does.
    Bytes payload(Value value);

    /// The commands that recreate what modules store about a key.
    default List<Request> dataOfModules(Database database, Bytes key) {
        return List.of();
    }

    /// The connections that MIGRATE uses.
    MigrationPool migrationPool();
}
