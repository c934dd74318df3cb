package readis.testing;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLogger;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.Session;
import readis.server.EmbeddedServer;
import readis.server.Server;
import readis.server.process.Log;
import readis.storage.Database;

/// Warns once per server when [TestRedis#call] reads from an empty database while another holds keys. The configuration
/// cannot tell which database a test means, so the test has to choose.
final class EmptyDatabaseWarning {

    private final EmbeddedServer embedded;
    private final Session session;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    EmptyDatabaseWarning(EmbeddedServer embedded, Session session) {
        this.embedded = embedded;
        this.session = session;
    }

    /// To be called when `request` has run.
    void check(Request request, Reply reply) {
        if (hasWarned.get() || !isMiss(reply)) {
            return;
        }
        try {
            List<Integer> others = embedded.inspect(server -> keysElsewhere(server, request));
            if (!others.isEmpty() && !hasWarned.getAndSet(true)) {
                log(text(others));
            }
        } catch (IllegalStateException endedOrBusy) {
            // The command has run, so the test gets its reply.
        }
    }

    /// Whether a read from an empty database can have this reply. A command that removes the last key has another.
    private static boolean isMiss(Reply reply) {
        return switch (reply) {
            case Reply.Null _, Reply.NullArray _ -> true;
            case Reply.Int(long number) -> number <= 0;
            case Reply.Bulk(Bytes text) -> text.length() == 0;
            case Reply.Simple(Bytes text) -> text.equalsIgnoreCase("none");
            case Reply.Error(Bytes text) -> text.toString().toLowerCase(Locale.ROOT).contains("no such key");
            case Reply.Array(List<Reply> items) -> items.isEmpty() || items.stream().anyMatch(EmptyDatabaseWarning::isMiss);
            case Reply.Set(List<Reply> items) -> items.isEmpty();
            case Reply.Map(List<Reply.Entry> entries) -> entries.isEmpty();
            default -> false;
        };
    }

    /// The databases that hold keys, if `request` has read from an empty one.
    private List<Integer> keysElsewhere(Server server, Request request) {
        if (server.keyspace().of(session).size() > 0
                || server.table().find(request).filter(EmptyDatabaseWarning::reads).isEmpty()) {
            return List.of();
        }
        return server.keyspace().databases().stream().filter(database -> database.size() > 0).map(Database::index).toList();
    }

    /// LPOP and EVAL are not read-only, but their key specifications say that they access the value.
    private static boolean reads(Command command) {
        return command.has(CommandFlag.READONLY) || command.name().equals("exec")
                || command.keys().stream().anyMatch(keys -> keys.flags().contains("access"));
    }

    private String text(List<Integer> others) {
        String numbers = others.stream().map(String::valueOf).collect(Collectors.joining(", "));
        return "redis.call read from database %s, which is empty, but there are keys in %s %s. "
                .formatted(session.database(), others.size() == 1 ? "database" : "databases", numbers)
                + "Choose one with redis.useDatabase(%s).".formatted(others.getFirst());
    }

    /// The server's log is discarded without an SLF4J provider, and Jedis, for one, brings only the API.
    private static void log(String text) {
        if (hasSlf4jProvider()) {
            Log.of(TestRedis.class).warning("{}", text);
        } else {
            System.getLogger(TestRedis.class.getName()).log(System.Logger.Level.WARNING, text);
        }
    }

    private static boolean hasSlf4jProvider() {
        try {
            return !(LoggerFactory.getLogger(TestRedis.class) instanceof NOPLogger);
        } catch (NoClassDefFoundError absent) {
            return false;
        }
    }
}
