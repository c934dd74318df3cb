package readis.testing;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Session;
import readis.server.EmbeddedServer;

/// Sends the commands that the library needs for itself, and checks every reply. They work whatever `rename-command` says,
/// and during a pause.
final class ServerControl {

    private final EmbeddedServer server;
    private final Session session;

    /// With the rights of a master: a read-only replica and `min-replicas-to-write` do not refuse its writes.
    ServerControl(EmbeddedServer server) {
        this(server, Session.forReplay());
    }

    /// For commands that change `session`.
    ServerControl(EmbeddedServer server, Session session) {
        this.server = server;
        this.session = session;
    }

    /// Runs a command that must succeed. While the server loads its data, it waits.
    ///
    /// @throws IllegalStateException with the command and the error
    Reply require(String... words) {
        return checked(send(words), words);
    }

    /// Like [#require], but empty if the error matches the regular expression `expected`.
    Optional<Reply> tolerate(String expected, String... words) {
        Reply reply = send(words);
        return isError(reply, expected) ? Optional.empty() : Optional.of(checked(reply, words));
    }

    /// Like [#require], for a command that clients must be able to use too.
    void requireAsClient(String... words) {
        checked(server.ask(words), words);
    }

    private Reply send(String... words) {
        return ServerGroup.await(() -> String.join(" ", words) + ": the server is still loading",
                () -> server.control(session, Request.of(words)), reply -> !isError(reply, "LOADING .*"));
    }

    private static boolean isError(Reply reply, String pattern) {
        return reply instanceof Reply.Error error && error.text().toString().matches(pattern);
    }

    private static Reply checked(Reply reply, String... words) {
        if (reply instanceof Reply.Error error) {
            throw new IllegalStateException(String.join(" ", words) + ": " + error.text());
        }
        return reply;
    }

    /// The fields of INFO replication, by name.
    Map<String, String> replication() {
        return DirectClient.value(require("INFO", "replication")).toString().lines().filter(line -> line.contains(":"))
                .map(line -> line.split(":", 2)).collect(Collectors.toMap(field -> field[0], field -> field[1]));
    }
}
