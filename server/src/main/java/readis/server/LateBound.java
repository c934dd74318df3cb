package readis.server;

import java.util.List;
import java.util.function.Supplier;
import readis.protocol.Reply;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Door;
import readis.protocol.command.Session;
import readis.protocol.command.Subsystem;
import readis.server.config.Configuration;
import readis.server.execution.CommandExecutor;
import readis.server.execution.CommandOrigin;

/// The parts of a [Server] that can be built only after all subsystems, for the subsystems that also need them.
///
/// The cycle is inherent in Redis: EXEC, scripts, modules and replication run commands, and also contribute to the command
/// table. So they are given this object's methods as callbacks, and must not call them from their constructors.
final class LateBound {

    /// @param subsystems in the order of their INFO fields
    record Parts(List<Subsystem> subsystems, CommandTable table, Configuration configuration, CommandExecutor executor) {
    }

    private final Supplier<Parts> parts;

    /// @param parts returns null until they have been built
    LateBound(Supplier<Parts> parts) {
        this.parts = parts;
    }

    List<Subsystem> subsystems() {
        return parts().subsystems();
    }

    CommandTable table() {
        return parts().table();
    }

    Configuration configuration() {
        return parts().configuration();
    }

    /// Lets a subsystem run commands, through the gates for `origin`.
    Door runner(CommandOrigin origin) {
        return (session, command, request) -> parts().executor().execute(origin, session, command, request);
    }

    /// See [CommandExecutor#endWait].
    void endWait(Session session, Reply reply) {
        parts().executor().endWait(session, reply);
    }

    private Parts parts() {
        Parts built = parts.get();
        if (built == null) {
            throw new IllegalStateException("a subsystem's constructor used a part of the server that is built after it");
        }
        return built;
    }
}
