package readis.server.client;

import java.util.List;
import readis.protocol.Reply;
import readis.protocol.command.Directive;
import readis.protocol.command.Session;

/// An action that is refused unless a setting, fixed at the start, allows it: to all clients, or to those on this machine
/// (Redis: `allowProtectedAction`).
///
/// @param setting `no`, `yes` or `local`
public record ProtectedAction(Directive<String> setting, Clients clients) {

    public static Directive<String> directive(String name) {
        return Directive.choice(name, "no", List.of("no", "yes", "local")).immutable();
    }

    public boolean isAllowed(Session session) {
        return setting.value().equals("yes") || setting.value().equals("local") && isLocal(session);
    }

    /// The error for a refused command.
    public Reply.Error refusal(String command) {
        return Reply.error(("ERR %s command not allowed. If the %s option is set to \"local\", you can run it from a local "
                + "connection, otherwise you need to set this option in the configuration file, and then restart the "
                + "server.")
                .formatted(command, setting.name()));
    }

    private boolean isLocal(Session session) {
        return clients.find(session.id()).map(Client::connection).filter(
                connection -> connection.isUnixSocket()
                        || connection.address().matches("(127\\.|\\[::1\\]).*")).isPresent();
    }
}
