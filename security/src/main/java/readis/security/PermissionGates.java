package readis.security;

import java.util.Optional;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Gate.Verdict;
import readis.protocol.command.Session;

/// The ACL gates. All make the same check (law SEC-3); there is one per origin of a command because the error text and the
/// ACL LOG context differ.
public final class PermissionGates {

    /// Records denials for ACL LOG.
    private final AccessLog log;
    private final ConnectedClients clients;

    PermissionGates(AccessLog log, ConnectedClients clients) {
        this.log = log;
        this.clients = clients;
    }

    /// For a client's request, and for the retry of a blocked command.
    public Verdict checkRequest(Session session, Command command, Request request) {
        return denial(session, command, request).map(denial -> {
            log(session, command, request, denial,
                    clients.isInTransaction(session) ? AccessLog.Context.MULTI : AccessLog.Context.TOPLEVEL);
            return refused("NOPERM " + denial.text(user(session).name(), command));
        }).orElse(Verdict.PASS);
    }

    /// The error that [#checkRequest] would give, without an entry in ACL LOG.
    public Optional<Reply> dryRun(Session session, Command command, Request request) {
        return denial(session, command, request)
                .map(denial -> Reply.error("NOPERM " + denial.text(user(session).name(), command)));
    }

    /// For a command of a transaction: the rules may have changed since it was queued.
    public Verdict checkQueued(Session session, Command command, Request request) {
        return denial(session, command, request).map(denial -> {
            log(session, command, request, denial, AccessLog.Context.MULTI);
            return refused("NOPERM ACLs rules changed between the moment the transaction was accumulated and the EXEC call. "
                    + "This command is no longer allowed for the following reason: " + denial.reason().inTransaction());
        }).orElse(Verdict.PASS);
    }

    /// For a command that a script calls. A script has its caller's permissions.
    public Verdict checkScript(Session session, Command command, Request request) {
        return denial(session, command, request).map(denial -> {
            log(session, command, request, denial, AccessLog.Context.LUA);
            return refused("ERR ACL failure in script: " + denial.text(user(session).name(), command));
        }).orElse(Verdict.PASS);
    }

    /// For a command that a module runs on behalf of a client.
    public Verdict checkModule(Session session, Command command, Request request) {
        return denial(session, command, request).map(denial -> {
            log(session, command, request, denial, AccessLog.Context.MODULE);
            return refused("NOPERM " + denial.text(user(session).name(), command));
        }).orElse(Verdict.PASS);
    }

    private static Optional<Denial> denial(Session session, Command command, Request request) {
        return session.permissions() instanceof User user ? user.check(command, request) : Optional.empty();
    }

    private static User user(Session session) {
        return (User) session.permissions();
    }

    private void log(Session session, Command command, Request request, Denial denial, AccessLog.Context context) {
        log.add(new AccessLog.Refusal(denial.reason(), context, denial.object(command, request), user(session).name()),
                clients.describe(session));
    }

    private static Verdict refused(String text) {
        return new Verdict.Answer(Reply.error(text));
    }
}
