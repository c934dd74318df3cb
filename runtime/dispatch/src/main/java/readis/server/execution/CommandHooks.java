package readis.server.execution;

import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Session;

/// Callbacks that run around every command.
public interface CommandHooks {

    /// Called when a client's request is refused before its command runs. Returns the reply.
    ///
    /// @param name the command name, which may be unknown
    default Reply refused(Session session, Bytes name, Reply.Error error) {
        return error;
    }

    /// A gate has rejected a known command.
    default void rejected(Session session, Command command, Request request) {
    }

    /// Whether `error` has already been counted, because it came from a command inside a script.
    default boolean isCounted(Reply.Error error) {
        return false;
    }

    /// False while [#before] and [#after] have nothing to do, so that they can be skipped.
    default boolean watchesCommands() {
        return true;
    }

    /// The command has passed its gates, and runs now.
    default void before(CommandOrigin origin, Session session, Command command, Request request) {
    }

    /// Reports a command's duration in ns. Not called for commands replayed from the AOF.
    ///
    /// @param database the one in which it began
    /// @param isRetry whether it was tried before, and blocked its client
    default void measured(Session session, int database, Command command, Request request, long nanos, boolean isRetry) {
    }

    /// Called when a client is unblocked without running its command again, with that command's duration in ns.
    default void unblocked(Session session, Command command, Request request, long nanos) {
    }

    /// Called after the command, before its effects are propagated.
    default void after(Session session, Command command, Request request) {
    }
}
