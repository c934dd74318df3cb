package readis.server.admin;

import static readis.server.admin.Excerpt.ordered;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import readis.protocol.InlineWords;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.SurrogateEscape;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;

/// `/command` runs what a person types: `{"line": "GET \"a key\"", "db": 0}`. The answer names the database in which the
/// next command begins, since each runs on a connection of its own.
final class CommandPage {

    /// Commands that change their connection, or wait for its earlier writes.
    private static final Set<String> NEED_CONNECTION = Set.of("asking", "auth", "client|caching", "client|no-evict",
            "client|no-touch", "client|reply", "client|setinfo", "client|setname", "client|tracking", "discard", "exec",
            "hello", "monitor", "multi", "nsuse", "psubscribe", "psync", "punsubscribe", "quit", "readonly", "readwrite",
            "replconf", "reset", "script|debug", "ssubscribe", "subscribe", "sunsubscribe", "sync", "unsubscribe", "unwatch",
            "wait", "waitaof", "watch");

    private CommandPage() {
    }

    /// @param body JSON
    static Object run(AdminClient client, byte[] body) {
        Map<?, ?> asked = parse(new String(body, StandardCharsets.UTF_8));
        Object database = Optional.<Object>ofNullable(asked.get("db")).orElse(0);
        if (!(asked.get("line") instanceof String line) || !(database instanceof Integer)) {
            throw badBody();
        }
        Request request = Request.of(InlineWords.split(SurrogateEscape.encode(line)).filter(words -> !words.isEmpty())
                .orElseThrow(() -> new AdminException(AdminException.BAD_REQUEST,
                        "The command is empty or has unbalanced quotes.")));
        Optional<Command> found = client.commandOf(request);
        found.ifPresent(command -> check(client, command, request));
        if (found.filter(command -> command.has(CommandFlag.ALLOW_BUSY)).isPresent()) {
            // A busy server would refuse the SELECT. SCRIPT KILL and the other commands that it accepts use no database.
            return answer(database, client.ask(List.of(request)).getFirst());
        }
        Reply selected = database.equals(0) ? Reply.OK : client.ask("SELECT", database);
        Reply reply = selected instanceof Reply.Error ? selected : client.ask(List.of(request)).getFirst();
        return answer(client.database(), reply);
    }

    private static Object answer(Object database, Reply reply) {
        return ordered("db", database, "reply", new Excerpt(Excerpt.LARGEST_ANSWER).reply(reply));
    }

    /// Refuses a command that a connection of one request cannot serve.
    private static void check(AdminClient client, Command command, Request request) {
        String name = command.fullName().replace('|', ' ').toUpperCase(Locale.ROOT);
        if (NEED_CONNECTION.contains(command.fullName())) {
            throw new AdminException(AdminException.BAD_REQUEST,
                    "%s needs a persistent connection: use ./readis cli or redis-cli".formatted(name));
        }
        if (isBlockingPop(command, request)) {
            throw new AdminException(AdminException.BAD_REQUEST, ("%s could take an element after this page has closed: "
                    + "use its non-blocking form, ./readis cli or redis-cli").formatted(name));
        }
        if (name.equals("XRAY") && request.size() > 1) {
            Request traced = Request.of(request.words().subList(1, request.size()));
            client.commandOf(traced).filter(inner -> !inner.equals(command))
                    .ifPresent(inner -> check(client, inner, traced));
        }
    }

    /// XREADGROUP blocks only with its BLOCK option, which precedes the keys.
    private static boolean isBlockingPop(Command command, Request request) {
        if (command.name().equals("xreadgroup")) {
            int firstKey = command.keyPositions(request).flatMap(keys -> keys.stream().findFirst()).orElse(request.size());
            return IntStream.range(1, firstKey - 1).anyMatch(i -> request.word(i).equalsIgnoreCase("block")
                    && Integers.parse(request.word(i + 1)).isPresent());
        }
        return command.has(CommandFlag.BLOCKING) && command.has(CommandFlag.WRITE);
    }

    /// JSON is YAML, which the server reads anyway.
    private static Map<?, ?> parse(String json) {
        try {
            if (new Load(LoadSettings.builder().build()).loadFromString(json) instanceof Map<?, ?> map) {
                return map;
            }
        } catch (YamlEngineException broken) {
            throw badBody();
        }
        throw badBody();
    }

    private static AdminException badBody() {
        return new AdminException(AdminException.BAD_REQUEST, "Send an object such as {\"line\": \"GET k\", \"db\": 0}");
    }
}
