package readis.server.client;

import static readis.server.client.ClientCommands.admin;
import static readis.server.client.ClientCommands.base;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;
import readis.protocol.command.Session;
import readis.security.User;

/// CLIENT LIST, INFO and KILL: shows the clients that are connected, and disconnects some.
public final class ClientList {

    private static final Reply NO_SUCH_CLIENT = Reply.error("ERR No such client");

    private final Clients clients;
    private final InstantSource clock;
    private final Function<Bytes, Optional<User>> users;

    /// @param users finds a user by name
    public ClientList(Clients clients, InstantSource clock, Function<Bytes, Optional<User>> users) {
        this.clients = clients;
        this.clock = clock;
        this.users = users;
    }

    /// How many of these clients are still connected.
    long countConnected(List<Long> ids) {
        return ids.stream().filter(id -> clients.find(id).isPresent()).count();
    }

    List<Command> rows() {
        return List.of(
                base("info", "6.2.0", "Returns information about the connection.").arity(2)
                        .tips("nondeterministic_output")
                        .runs((session, request) -> text(clients.find(session.id()).stream(), session, request)),
                admin("list", "2.4.0", "Lists open connections.")
                        .complexity("O(N) where N is the number of client connections")
                        .syntax("[TYPE <client-type=NORMAL | MASTER | REPLICA | PUBSUB>]@5.0.0"
                                + " [ID client-id:integer...]@6.2.0").arity(-2)
                        .tips("nondeterministic_output")
                        .changed("2.8.12", "Added unique client `id` field.")
                        .changed("5.0.0", "Added optional `TYPE` filter.")
                        .changed("6.0.0", "Added `user` field.")
                        .changed("6.2.0", "Added `argv-mem`, `tot-mem`, `laddr` and `redir` fields and the optional `ID` "
                                + "filter.")
                        .changed("7.0.0", "Added `resp`, `multi-mem`, `rbs` and `rbp` fields.")
                        .changed("7.0.3", "Added `ssub` field.")
                        .runs(this::list),
                admin("kill", "2.4.0", "Terminates open connections.")
                        .complexity("O(N) where N is the number of client connections")
                        .syntax("<filter=old-format{ip:port}!2.8.12 | <new-format=[ID client-id:integer]@2.8.12"
                                + " | [TYPE <client-type=NORMAL | MASTER@3.2.0 | SLAVE | REPLICA@5.0.0"
                                + " | PUBSUB>]@2.8.12 | [USER username] | [ADDR addr{ip:port}]"
                                + " | [LADDR laddr{ip:port}]@6.2.0 | [SKIPME <skipme=YES | NO>]"
                                + " | [MAXAGE maxage:integer]@7.4.0>...>").arity(-3)
                        .changed("2.8.12", "Added new filter format.")
                        .changed("2.8.12", "`ID` option.")
                        .changed("3.2.0", "Added `master` type in for `TYPE` option.")
                        .changed("5.0.0", "Replaced `slave` `TYPE` with `replica`. `slave` still supported for backward "
                                + "compatibility.")
                        .changed("6.2.0", "`LADDR` option.")
                        .runs(this::kill));
    }

    private Reply text(Stream<Client> shown, Session session, Request request) {
        String lines = shown.map(client -> client.describe(clock.millis(), client.session() == session
                ? client.connection().buffers().running(request) : client.connection().buffers()) + "\n")
                .collect(Collectors.joining());
        return new Reply.Verbatim(Bytes.of("txt"), Bytes.ofLatin1(lines));
    }

    private Reply list(Session session, Request request) {
        if (request.size() == 2) {
            return text(clients.all().stream(), session, request);
        }
        if (request.size() == 4 && request.word(2).equalsIgnoreCase("type")) {
            ClientType type = ClientType.named(request.word(3));
            return text(clients.all().stream().filter(type::includes), session, request);
        }
        if (request.size() > 3 && request.word(2).equalsIgnoreCase("id")) {
            return text(withIds(request.words().subList(3, request.size())).stream(), session, request);
        }
        throw new CommandException(Errors.SYNTAX);
    }

    private List<Client> withIds(List<Bytes> ids) {
        List<Client> found = new ArrayList<>();
        for (Bytes id : ids) {
            clients.find(Integers.parse(id).orElseThrow(() -> new CommandException(Reply.error("ERR Invalid client ID"))))
                    .ifPresent(found::add);
        }
        return found;
    }

    private Reply kill(Session session, Request request) {
        boolean byAddressAlone = request.size() == 3;
        ClientFilter filter = byAddressAlone ? ClientFilter.ofAddress(request.word(2))
                : ClientFilter.parse(request, users, clock.millis());
        List<Client> chosen = clients.all().stream().filter(client -> filter.includes(client, session)).toList();
        chosen.forEach(client -> client.disconnect(session));
        if (byAddressAlone) {
            return chosen.isEmpty() ? NO_SUCH_CLIENT : Reply.OK;
        }
        return Reply.integer(chosen.size());
    }
}
