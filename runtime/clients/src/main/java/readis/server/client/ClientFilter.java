package readis.server.client;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import readis.protocol.Bytes;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;
import readis.protocol.command.Session;
import readis.security.User;

/// Selects the clients for CLIENT KILL.
///
/// @param chosen whether a client matches all options
/// @param sparesCaller whether the caller is skipped even if it matches
record ClientFilter(Predicate<Client> chosen, boolean sparesCaller) {

    /// The old form of the command: one address, which may be the caller's own.
    static ClientFilter ofAddress(Bytes address) {
        return new ClientFilter(client -> isAt(client.connection().address(), address), false);
    }

    /// The new form: option-value pairs, starting at the third word.
    ///
    /// @param users finds a user by name
    /// @param now the time at which ages are measured, in ms
    /// @throws CommandException with Redis's message if an option is unknown or its value is invalid
    static ClientFilter parse(Request request, Function<Bytes, Optional<User>> users, long now) {
        ClientFilter filter = new ClientFilter(_ -> true, true);
        for (int i = 2; i < request.size(); i += 2) {
            if (i + 1 == request.size()) {
                throw new CommandException(Errors.SYNTAX);
            }
            filter = filter.and(request.word(i), request.word(i + 1), users, now);
        }
        return filter;
    }

    private ClientFilter and(Bytes option, Bytes value, Function<Bytes, Optional<User>> users, long now) {
        return switch (option.toLowerCase().toLatin1()) {
            case "id" -> and(withId(value));
            case "type" -> and(ClientType.named(value)::includes);
            case "addr" -> and(client -> isAt(client.connection().address(), value));
            case "laddr" -> and(client -> isAt(client.connection().localAddress(), value));
            case "user" -> and(ofUser(value, users));
            case "maxage" -> and(olderThan(value, now));
            case "skipme" -> new ClientFilter(chosen, isYes(value));
            default -> throw new CommandException(Errors.SYNTAX);
        };
    }

    private ClientFilter and(Predicate<Client> more) {
        return new ClientFilter(chosen.and(more), sparesCaller);
    }

    private static Predicate<Client> withId(Bytes value) {
        long id = Integers.parse(value).orElse(0);
        if (id <= 0) {
            throw new CommandException(Reply.error("ERR client-id should be greater than 0"));
        }
        return client -> client.id() == id;
    }

    private static Predicate<Client> olderThan(Bytes value, long now) {
        long seconds = Integers.parse(value).orElseThrow(
                () -> new CommandException(Reply.error("ERR maxage is not an integer or out of range")));
        if (seconds <= 0) {
            throw new CommandException(Reply.error("ERR maxage should be greater than 0"));
        }
        return client -> client.ageSeconds(now) >= seconds;
    }

    private static Predicate<Client> ofUser(Bytes name, Function<Bytes, Optional<User>> users) {
        User user = users.apply(name).orElseThrow(
                () -> new CommandException(Reply.error("ERR No such user '" + Errors.shown(name) + "'")));
        return client -> client.session().permissions() == user;
    }

    private static boolean isYes(Bytes word) {
        if (!word.equalsIgnoreCase("yes") && !word.equalsIgnoreCase("no")) {
            throw new CommandException(Errors.SYNTAX);
        }
        return word.equalsIgnoreCase("yes");
    }

    private static boolean isAt(String address, Bytes wanted) {
        return address.equals(wanted.toLatin1());
    }

    /// Whether `client` matches this filter when `caller` uses it.
    boolean includes(Client client, Session caller) {
        return chosen.test(client) && !(sparesCaller && client.session() == caller);
    }
}
