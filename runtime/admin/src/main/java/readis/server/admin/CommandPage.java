package readis.server.admin;

import static readis.server.admin.Excerpt.ordered;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import readis.protocol.InlineWords;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.SurrogateEscape;

/// `/command` runs what a person types: `{"line": "GET \"a key\"", "db": 0}`. The answer names the database in which the
/// next command begins, since each runs on a connection of its own.
final class CommandPage {

    /// Commands that need a persistent connection.
    private static final Set<String> NEED_CONNECTION = Set.of("auth", "discard", "exec", "hello", "monitor", "multi",
            "psubscribe", "psync", "punsubscribe", "quit", "replconf", "reset", "ssubscribe", "subscribe", "sunsubscribe",
            "sync", "unsubscribe", "unwatch", "watch");

    private static final int LONGEST_TEXT = 16 * 1024;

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
        if (NEED_CONNECTION.contains(request.name().toLowerCase().toString())) {
            throw new AdminException(AdminException.BAD_REQUEST, ("%s needs a persistent connection: use "
                    + "./readis cli or redis-cli").formatted(request.name().toString().toUpperCase(Locale.ROOT)));
        }
        Reply selected = database.equals(0) ? Reply.OK : client.ask("SELECT", database);
        Reply reply = selected instanceof Reply.Error ? selected : client.ask(List.of(request)).getFirst();
        return ordered("db", client.database(), "reply", new Excerpt(LONGEST_TEXT).reply(reply));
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
