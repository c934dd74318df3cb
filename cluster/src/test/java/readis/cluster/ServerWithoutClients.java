package readis.cluster;

import java.io.IOException;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Session;
import readis.storage.Value;

/// Defaults for a server without clients: nothing is queued, blocked or subscribed.
interface ServerWithoutClients extends Cluster.Surroundings {

    @Override
    default void forEachQueued(Session session, BiConsumer<Command, Request> visitor) {
    }

    @Override
    default boolean isInTransaction(Session session) {
        return false;
    }

    @Override
    default boolean mayScriptCrossSlots() {
        return false;
    }

    @Override
    default void endShardSubscriptions(Predicate<Bytes> isLost) {
    }

    @Override
    default void unblock(Session session, Reply reply) {
    }

    @Override
    default void holdWrites(boolean wanted) {
    }

    @Override
    default void publish(boolean isSharded, Bytes channel, Bytes text) {
    }

    @Override
    default void follow(String host, int port) {
    }

    @Override
    default void promote() {
    }

    @Override
    default boolean isLoading() {
        return false;
    }

    @Override
    default int port() {
        return Topology.PORTS.port();
    }

    @Override
    default long masterPingPeriod() {
        return 100;
    }

    @Override
    default Bytes payload(Value value) {
        throw new IllegalStateException("this node migrates no keys");
    }

    @Override
    default MigrationPool migrationPool() {
        return NoMigrationPool.INSTANCE;
    }

    /// Fails every connection.
    enum NoMigrationPool implements MigrationPool {
        INSTANCE;

        @Override
        public Connection connection(String target, int port, int timeout) throws IOException {
            throw new IOException("this node migrates no keys");
        }

        @Override
        public void closeIdle() {
            // there is nothing to close
        }

        @Override
        public int count() {
            return 0;
        }
    }
}
