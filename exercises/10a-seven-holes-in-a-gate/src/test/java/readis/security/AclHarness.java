package readis.security;

import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;

/// Test fixture with ACL users and stub commands, which only reveal whether a user may run them. Do not modify it.
///
/// The commands are GET, SET (also with the GET option), COPY, SELECT, PUBLISH, SUBSCRIBE, PSUBSCRIBE, CONFIG GET and
/// CONFIG SET. `acl-pubsub-default` is `resetchannels`, so a new user has no channels.
final class AclHarness {

    /// The execution paths of a command, plus ACL DRYRUN, which only checks permissions.
    enum Way { REQUEST, TRANSACTION, SCRIPT, DRYRUN }

    private final SecurityHarness server = new SecurityHarness();
    private final Session admin = server.connect();

    /// Runs ACL SETUSER with space-separated rules, creating the user if needed. Returns false if the rules are rejected.
    boolean give(String user, String rules) {
        return server.ask(admin, "ACL SETUSER " + user + " " + rules).equals(Reply.OK);
    }

    /// Whether the user may run the command as a direct request.
    boolean may(String user, String line) {
        return may(user, line, Way.REQUEST);
    }

    /// Whether the user may run the command on the given execution path.
    boolean may(String user, String line, Way way) {
        PermissionGates gates = server.security.permissions();
        return switch (way) {
            case REQUEST -> passes(gates::checkRequest, user, line);
            case TRANSACTION -> passes(gates::checkQueued, user, line);
            case SCRIPT -> passes(gates::checkScript, user, line);
            case DRYRUN -> server.ask(admin, "ACL DRYRUN " + user + " " + line).equals(Reply.OK);
        };
    }

    private boolean passes(Gate gate, String user, String line) {
        Session session = server.connect();
        session.grant(server.security.user(Bytes.of(user)).orElseThrow());
        Request request = Request.of(line.split(" "));
        Command command = server.command(request);
        return gate.check(session, command, request) instanceof Gate.Verdict.Pass;
    }

    /// All rules of the user, as ACL SAVE writes them.
    String rules(String user) {
        return server.security.user(Bytes.of(user)).orElseThrow().rules().toString();
    }
}
