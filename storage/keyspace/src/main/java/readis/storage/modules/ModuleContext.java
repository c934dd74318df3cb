package readis.storage.modules;

import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.random.RandomGenerator;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Permissions;
import readis.protocol.command.Session;
import readis.storage.Effects;
import readis.storage.Keyspace;
import readis.storage.KeyspaceListener;

/// What a module may use of the server that has loaded it (Redis: `RedisModuleCtx`).
///
/// Owned by the command thread.
public interface ModuleContext {

    /// The databases with their keys and values.
    Keyspace keyspace();

    /// What the AOF and the replicas are told. A command of a module that has changed something says
    /// [changed][Effects#changed], and is then repeated there as the client sent it; or it names
    /// [another request][Effects#insteadOf] that is to be repeated in its place.
    default Effects effects() {
        return keyspace().effects();
    }

    /// The server's time, which stands still while a command runs.
    InstantSource clock();

    RandomGenerator random();

    /// From now on `listener` is told what happens to keys, until the module is unloaded. It must not change the keyspace;
    /// what has to follow a change runs [behind the command][Effects#afterCommand].
    void observe(KeyspaceListener listener);

    /// Runs a command for a client, with that client's rights, and gives its reply; it cannot block. Its effects belong to
    /// the running command, which is then not repeated itself. `new Session(0, true)` is a client that may do everything.
    Reply run(Session session, Request request);

    /// Sends clients a message for which they have not asked, such as a [Reply.Push].
    void send(Collection<Session> clients, Reply message);

    /// Sends `message` to the same module at all other nodes of the cluster that can be reached, masters and replicas. A
    /// message can be lost, and nothing answers. Without a cluster there is nobody to send it to.
    void sendToNodes(Bytes message);

    /// All users, with what the module's [rules][LoadableModule#userRules] say of them.
    default Collection<Permissions> users() {
        return List.of();
    }

    /// Whether changes come from elsewhere: this server is a replica, or reads its files. What follows from a change then
    /// comes as an effect of its own, and a module that observes must not cause it a second time.
    boolean isReplaying();
}
