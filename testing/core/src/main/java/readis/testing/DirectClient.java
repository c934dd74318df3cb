package readis.testing;

import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.RespVersion;
import readis.protocol.SurrogateEscape;
import readis.protocol.command.Session;
import readis.server.EmbeddedServer;

/// Runs a test's own commands without a connection, and converts the replies to plain Java values.
final class DirectClient {

    private static final Set<String> NEED_CONNECTION = Set.of("auth", "hello", "monitor", "psubscribe", "psync", "quit",
            "replconf", "reset", "ssubscribe", "subscribe", "sync");
    /// No connected client has this ID.
    private static final long ID = -1;

    private final EmbeddedServer server;
    private final Session session = new Session(ID, true);
    private final ServerControl control;
    private final EmptyDatabaseWarning warning;
    private volatile int database;
    /// Whether the test has chosen [#database].
    private volatile boolean isChosen;
    /// Whether the test has called SELECT since that was last selected.
    private volatile boolean hasSelected;

    DirectClient(EmbeddedServer server) {
        this.server = server;
        control = new ServerControl(server, session);
        warning = new EmptyDatabaseWarning(server, session);
        session.speak(RespVersion.RESP3);
    }

    Object call(Object... words) {
        return value(ask(words));
    }

    Reply ask(Object... words) {
        if (words.length == 0) {
            throw new IllegalArgumentException("Name a command, as in call(\"GET\", \"key\")");
        }
        Request request = Request.of(Stream.of(words).map(DirectClient::argument).toList());
        if (NEED_CONNECTION.contains(request.name().toLowerCase().toString())) {
            throw new IllegalArgumentException(request.name() + " needs a connection: use a Redis client for it");
        }
        Reply reply = server.ask(session, request);
        if (request.name().equalsIgnoreCase("select") && !(reply instanceof Reply.Error)) {
            hasSelected = true;
        }
        if (!isChosen && !hasSelected) {
            warning.check(request, reply);
        }
        return reply;
    }

    private static Bytes argument(Object word) {
        return switch (word) {
            case byte[] bytes -> Bytes.owning(bytes.clone());
            case CharSequence text -> SurrogateEscape.encode(text.toString());
            case Number number -> Bytes.of(number.toString());
            case null, default -> throw new IllegalArgumentException("Pass a string, a number or a byte[], not " + word);
        };
    }

    /// Selects a database, now and after each [#reset].
    void useDatabase(int index, boolean byTest) {
        control.require("SELECT", String.valueOf(index));
        database = index;
        isChosen = byTest;
        hasSelected = false;
    }

    OptionalInt chosenDatabase() {
        return isChosen ? OptionalInt.of(database) : OptionalInt.empty();
    }

    /// Discards an open transaction and watched keys, and undoes SELECT.
    synchronized void reset() {
        // DISCARD alone would usually fail, and show in the statistics. MULTI fails only inside a transaction.
        control.tolerate("ERR MULTI .*|OOM .*", "MULTI");
        control.require("DISCARD");
        control.require("SELECT", String.valueOf(database));
        hasSelected = false;
    }

    /// @throws IllegalStateException if the reply is or contains an error
    static Object value(Reply reply) {
        return switch (reply) {
            case Reply.Error(Bytes text) -> throw new IllegalStateException(text.toString());
            case Reply.BulkError(Bytes text) -> throw new IllegalStateException(text.toString());
            case Reply.Simple(Bytes text) -> SurrogateEscape.decode(text);
            case Reply.Bulk(Bytes text) -> SurrogateEscape.decode(text);
            case Reply.Verbatim(Bytes _, Bytes text) -> SurrogateEscape.decode(text);
            case Reply.Int(long number) -> number;
            case Reply.Double(double number) -> number;
            case Reply.Decimal(Bytes digits) -> Double.valueOf(digits.toString());
            case Reply.BigNumber(Bytes digits) -> new BigInteger(digits.toString());
            case Reply.Bool(boolean flag) -> flag;
            case Reply.Array(List<Reply> items) -> values(items);
            case Reply.Push(List<Reply> items) -> values(items);
            case Reply.Several(List<Reply> items) -> values(items);
            case Reply.Set(List<Reply> items) -> new LinkedHashSet<>(values(items));
            case Reply.Map(List<Reply.Entry> entries) -> map(entries);
            case Reply.Attribute(List<Reply.Entry> _, Reply inner) -> value(inner);
            case Reply.Null _, Reply.NullArray _, Reply.None _ -> null;
        };
    }

    private static List<Object> values(List<Reply> items) {
        return items.stream().map(DirectClient::value).toList();
    }

    private static Map<Object, Object> map(List<Reply.Entry> entries) {
        Map<Object, Object> map = new LinkedHashMap<>();
        entries.forEach(entry -> map.put(value(entry.key()), value(entry.value())));
        return map;
    }
}
