package readis.server;

import static readis.protocol.command.AclCategory.CONNECTION;
import static readis.protocol.command.CommandFlag.ALLOW_BUSY;
import static readis.protocol.command.CommandFlag.FAST;
import static readis.protocol.command.CommandFlag.LOADING;
import static readis.protocol.command.CommandFlag.NOSCRIPT;
import static readis.protocol.command.CommandFlag.NO_AUTH;
import static readis.protocol.command.CommandFlag.STALE;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import readis.protocol.Bytes;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.RespVersion;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;
import readis.protocol.command.Session;
import readis.protocol.command.Subsystem;
import readis.server.client.Authentication;
import readis.server.client.ClientState;
import readis.server.process.ServerMode;
import readis.server.process.Version;

/// The connection commands: PING, ECHO, QUIT, HELLO and RESET.
final class ConnectionCommands implements Subsystem {

    private final Authentication authentication;
    private final Predicate<Session> listening;
    private final Consumer<Session> forgetting;
    private final Supplier<ServerMode> mode;
    private final BooleanSupplier isMaster;

    /// @param listening whether a client has subscriptions
    /// @param forgetting clears a client's state in all subsystems
    ConnectionCommands(Authentication authentication, Predicate<Session> listening, Consumer<Session> forgetting,
            Supplier<ServerMode> mode, BooleanSupplier isMaster) {
        this.isMaster = isMaster;
        this.mode = mode;
        this.authentication = authentication;
        this.listening = listening;
        this.forgetting = forgetting;
    }

    @Override
    public List<Command> commands() {
        return List.of(
                Command.named("ping").group("connection").since("1.0.0").summary("Returns the server's liveliness "
                        + "response.")
                        .syntax("[message]").flags(FAST).categories(CONNECTION)
                        .tips("request_policy:all_shards", "response_policy:all_succeeded")
                        .runs(this::ping),
                Command.named("echo").group("connection").since("1.0.0").summary("Returns the given string.")
                        .syntax("message").flags(LOADING, STALE, FAST).categories(CONNECTION)
                        .runs((_, request) -> Reply.bulk(request.word(1))),
                Command.named("quit").group("connection").since("1.0.0").summary("Closes the connection.").arity(-1)
                        .flags(NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, ALLOW_BUSY).categories(CONNECTION)
                        .deprecated("7.2.0", "just closing the connection").runs(this::quit),
                Command.named("hello").group("connection").since("6.0.0").summary("Handshakes with the Redis server.")
                        .syntax("[arguments=protover:integer [AUTH <auth=username password>]"
                                + " [SETNAME clientname]]")
                        .flags(NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, ALLOW_BUSY).categories(CONNECTION)
                        .changed("6.2.0", "`protover` made optional; when called without arguments the command reports "
                                + "the current connection's context.")
                        .runs(this::hello),
                Command.named("reset").group("connection").since("6.2.0").summary("Resets the connection.")
                        .flags(NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, ALLOW_BUSY).categories(CONNECTION)
                        .runs(this::reset));
    }

    /// A RESP2 subscriber expects only arrays, like the messages that it receives.
    private Reply ping(Session session, Request request) {
        throw new UnsupportedOperationException("01a task 2: PING answers PONG");
    }

    private Reply quit(Session session, Request request) {
        session.closeAfterReply();
        return Reply.OK;
    }

    /// Restores the state of a new connection.
    private Reply reset(Session session, Request request) {
        ClientState.of(session).reset();
        forgetting.accept(session);
        session.speak(RespVersion.RESP2);
        session.select(0);
        if (authentication.isRequired()) {
            session.deauthenticate();
        }
        return Reply.simple("RESET");
    }

    private Reply hello(Session session, Request request) {
        RespVersion version = request.size() > 1 ? version(request.word(1)) : session.version();
        HelloOptions options = HelloOptions.of(request);
        options.login().ifPresent(login -> authentication.authenticate(session, login.user(), login.password()));
        if (authentication.isRequired() && !session.isAuthenticated()) {
            throw new CommandException(Reply.error("NOAUTH HELLO must be called with the client already authenticated, "
                    + "otherwise the HELLO <proto> AUTH <user> <pass> option can be used to authenticate the client and "
                    + "select the RESP protocol version at the same time"));
        }
        options.clientName().ifPresent(ClientState.of(session)::rename);
        session.speak(version);
        List<Reply.Entry> facts = new ArrayList<>(List.of(
                Reply.entry("server", Reply.bulk("redis")),
                Reply.entry("version", Reply.bulk(Version.REDIS)),
                Reply.entry("proto", Reply.integer(version.number())),
                Reply.entry("id", Reply.integer(session.id())),
                Reply.entry("mode", Reply.bulk(mode.get().toString()))));
        if (mode.get() != ServerMode.SENTINEL) {
            facts.add(Reply.entry("role", Reply.bulk(isMaster.getAsBoolean() ? "master" : "replica")));
        }
        facts.add(Reply.entry("modules", Reply.EMPTY_ARRAY));
        return new Reply.Map(facts);
    }

    private static RespVersion version(Bytes word) {
        long number = Integers.parse(word).orElseThrow(() -> new CommandException(
                Reply.error("ERR Protocol version is not an integer or out of range")));
        return RespVersion.of(number).orElseThrow(() -> new CommandException(
                Reply.error("NOPROTO unsupported protocol version")));
    }
}
