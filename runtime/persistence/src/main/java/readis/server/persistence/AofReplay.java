package readis.server.persistence;

import java.util.Optional;
import java.util.function.Supplier;
import readis.persistence.aof.ReplayDoor;
import readis.protocol.Request;
import readis.protocol.TransactionWords;
import readis.protocol.command.Command;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Door;
import readis.protocol.command.Session;

/// Replays the commands of an AOF, and logs those that fail.
///
/// Owned by the command thread.
public final class AofReplay implements ReplayDoor {

    private static final Session.Attachment<TransactionWords> WORDS = new Session.Attachment<>(TransactionWords::new);

    private final Supplier<CommandTable> table;
    private final Door runner;
    private final PropagationErrors errors;

    /// @param runner runs one command, or queues it inside MULTI
    public AofReplay(Supplier<CommandTable> table, Door runner, PropagationErrors errors) {
        this.table = table;
        this.runner = runner;
        this.errors = errors;
    }

    @Override
    public boolean replay(Session session, Request logged) {
        Request request = session.attached(WORDS).share(logged);
        Optional<Command> found = table.get().findReplayable(request);
        found.ifPresent(command ->
                errors.check(PropagationErrors.Source.AOF, found, request, runner.run(session, command, request), false));
        return found.isPresent();
    }
}
