package readis.storage.modules;

import java.util.Collection;
import java.util.random.RandomGenerator;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.Session;
import readis.seed.Seed;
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
}
