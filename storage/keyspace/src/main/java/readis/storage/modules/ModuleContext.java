package readis.storage.modules;

import java.time.InstantSource;
import java.util.Collection;
import java.util.Optional;
import java.util.random.RandomGenerator;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Permissions;
import readis.protocol.command.Session;
import readis.storage.Database;
import readis.storage.Effects;
import readis.storage.Keyspace;
import readis.storage.KeyspaceListener;

/// The server's API for a module (Redis: `RedisModuleCtx`).
///
/// Owned by the command thread.
public interface ModuleContext {

    /// The databases with their keys and values.
    Keyspace keyspace();

    /// Propagation to the AOF and replicas. A module command that modifies data calls [changed][Effects#changed] to be
    /// propagated verbatim, or supplies [another request][Effects#insteadOf] to propagate instead.
    default Effects effects() {
        return keyspace().effects();
    }

    /// The server's clock, which is frozen while a command runs.
    InstantSource clock();

    RandomGenerator random();

    /// Registers `listener` for keyspace events until the module is unloaded. It must not modify the keyspace; schedule
    /// follow-up changes [after the command][Effects#afterCommand].
    void observe(KeyspaceListener listener);

    /// Runs a command with a client's permissions, without blocking, and returns its reply. Its effects are propagated
    /// instead of the running command. `new Session(0, true)` is an unrestricted client.
    ///
    /// A SELECT lasts for such a session, and for a copy made by [Session#forScript]. For the client itself it is refused.
    Reply run(Session session, Request request);

    /// The error with which the server would now refuse `request` from an unrestricted client: LOADING, MISCONF, NOREPLICAS,
    /// READONLY and so on. Nothing runs. A module asks before it changes data directly, outside a command.
    Optional<Reply.Error> refusal(Request request);

    /// Sends clients an out-of-band message, such as a [Reply.Push].
    void send(Collection<Session> clients, Reply message);

    /// Broadcasts `message` to the same module on all other reachable nodes, masters and replicas. Delivery is best effort
    /// and unacknowledged. Does nothing outside cluster mode.
    void sendToNodes(Bytes message);

    /// Like [#sendToNodes], but only to the node with this ID.
    void sendToNode(String node, Bytes message);

    /// The cluster; empty outside cluster mode.
    Optional<ClusterView> cluster();

    /// Sends `reply` to a client that the module has [blocked][readis.storage.BlockedClients#park], and lets it continue.
    void unblock(Session client, Reply reply);

    /// Whether writes are paused, by CLIENT PAUSE, a failover or a shutdown. The server holds back write commands; a module
    /// must hold back the changes that it makes on its own.
    boolean isPaused();

    /// The bytes that `database` takes, including [what modules keep][LoadableModule#memoryUsage(Database)] about its keys.
    long memoryUsage(Database database);

    /// All users, with their values for the module's [rules][LoadableModule#userRules].
    Collection<Permissions> users();

    /// Whether this server is a replica or is loading its files. Follow-up changes then arrive as separate effects, so an
    /// observer must not make them again.
    boolean isReplaying();
}
