package readis.server.execution;

import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Session;

/// What other parts of the server do around every command.
public interface CommandHooks {

    /// A request of a client was refused before its command ran. Gives what the client is told.
    ///
    /// @param name of the command, or what the client took for one
    default Reply refused(Session session, Bytes name, Reply.Error error) {
        return error;
    }

    /// A gate has rejected a known command.
    default void rejected(Session session, Command command, Request request) {
    }

    /// Whether `error`, with which a command has ended, was counted before: it comes from a command inside a script.
    default boolean isCounted(Reply.Error error) {
        return false;
    }

    /// The command has passed its gates, and runs now.
    default void before(CommandOrigin origin, Session session, Command command, Request request) {
    }

    /// The command has run for so many ns. Not told of commands of an AOF.
    ///
    /// @param database the one in which it began
    /// @param isRetry whether it was tried before, and blocked its client
    default void measured(Session session, int database, Command command, Request request, long nanos, boolean isRetry) {
    }

    /// The client of a command that ran for so many ns and blocked it waits no more, and the command does not run again.
    default void unblocked(Session session, Command command, Request request, long nanos) {
    }

    /// The command is over; its effects are not propagated yet.
    default void after(Session session, Command command, Request request) {
    }
}
