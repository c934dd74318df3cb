package readis.scripting;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.CommandException;
import readis.protocol.command.CommandHandler;
import readis.protocol.command.Session;

/// SCRIPT DEBUG: there is no debugger, so a request for one returns an error.
///
/// `redis-cli --ldb` ignores that error and sends its script anyway. Redis would run it on a copy of the data, but here it
/// would modify the real data. So the script is skipped, and redis-cli receives the end-of-session message.
///
/// Owned by the command thread.
final class DebuggerRequests {

    private static final Reply.Error NO_DEBUGGER =
            Reply.error("ERR SCRIPT DEBUG is not supported: this server has no debugger for scripts");
    private static final Reply.Error NOT_RUN =
            Reply.error("ERR The script was not run: this server has no debugger for scripts");
    private static final Reply END = new Reply.Several(
            List.of(new Reply.Array(List.of(Reply.simple("<endsession>"))), NOT_RUN));

    private final Set<Long> sessions = new HashSet<>();

    Reply request(Session session, Request request) {
        Bytes mode = request.word(2);
        if (mode.equalsIgnoreCase("no")) {
            sessions.remove(session.id());
            return Reply.OK;
        }
        if (!mode.equalsIgnoreCase("yes") && !mode.equalsIgnoreCase("sync")) {
            throw new CommandException(Reply.error("ERR Use SCRIPT DEBUG YES/SYNC/NO"));
        }
        sessions.add(session.id());
        throw new CommandException(NO_DEBUGGER);
    }

    /// Runs a script, unless it was to be debugged. Inside a transaction there is room for one reply only.
    CommandHandler guarding(CommandHandler script) {
        return (session, request) -> {
            if (!sessions.isEmpty() && sessions.remove(session.id())) {
                return session.mayBlock() ? END : NOT_RUN;
            }
            return script.handle(session, request);
        };
    }

    void forget(Session session) {
        sessions.remove(session.id());
    }
}
