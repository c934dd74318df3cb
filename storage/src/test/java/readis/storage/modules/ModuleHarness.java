package readis.storage.modules;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Permissions;
import readis.protocol.command.Session;
import readis.seed.Seed;
import readis.storage.Database;
import readis.storage.KeyspaceListener;

/// Hosts a module without a server, so there are no clients or nodes to send to.
public interface ModuleHarness extends ModuleContext {

    @Override
    default RandomGenerator random() {
        return Seed.random();
    }

    @Override
    default void observe(KeyspaceListener listener) {
        keyspace().listen(listener);
    }

    @Override
    default void send(Collection<Session> clients, Reply message) {
        throw new UnsupportedOperationException();
    }

    @Override
    default void sendToNodes(Bytes message) {
        throw new UnsupportedOperationException();
    }

    @Override
    default boolean isReplaying() {
        return false;
    }

    @Override
    default Optional<Reply.Error> refusal(Request request) {
        return Optional.empty();
    }

    @Override
    default void sendToNode(String node, Bytes message) {
    }

    @Override
    default Optional<ClusterView> cluster() {
        return Optional.empty();
    }

    @Override
    default void unblock(Session client, Reply reply) {
        if (keyspace().blockedClients().forget(client)) {
            send(List.of(client), reply);
        }
    }

    @Override
    default boolean isPaused() {
        return false;
    }

    @Override
    default long memoryUsage(Database database) {
        return database.weight();
    }

    @Override
    default Collection<Permissions> users() {
        return List.of();
    }
}
