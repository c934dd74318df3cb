package readis.server.modules;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Session;
import readis.security.Security;
import readis.server.config.Configuration;
import readis.storage.Database;
import readis.storage.Keyspace;
import readis.storage.modules.ClusterView;

/// The services that the server provides to modules.
public interface ModuleHost {

    Keyspace keyspace();

    InstantSource clock();

    RandomGenerator random();

    CommandTable table();

    Configuration configuration();

    Security security();

    /// The `dir` setting, against which relative paths are resolved.
    Path folder();

    /// Whether this server holds data, unlike a sentinel.
    boolean hasData();

    /// Runs a command for a module; see [readis.storage.modules.ModuleContext#run].
    Reply run(Session session, Request request);

    /// See [readis.storage.modules.ModuleContext#refusal].
    Optional<Reply.Error> refusal(Request request);

    /// Replays a command from a file.
    Reply replay(Session session, Command command, Request request);

    void send(Collection<Session> clients, Reply message);

    /// Sends `message` to the modules with that [number][LoadedModule#number] at other nodes.
    void sendToNodes(long module, Bytes message);

    void sendToNode(String node, long module, Bytes message);

    Optional<ClusterView> cluster();

    void unblock(Session client, Reply reply);

    boolean isPaused();

    /// The bytes that all modules keep about the keys of `database`.
    long moduleMemory(Database database);

    boolean isReplaying();

    /// Called when the commands have changed, with the commands that were removed.
    void changed(List<Command> gone);

    /// Called when a module's gate has been added or removed.
    void gatesChanged();
}
