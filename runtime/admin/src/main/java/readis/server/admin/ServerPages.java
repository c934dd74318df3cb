package readis.server.admin;

import static readis.server.admin.Excerpt.ordered;
import static readis.server.admin.KeyPages.answer;
import static readis.server.admin.KeyPages.items;
import static readis.server.admin.KeyPages.number;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;

/// The admin pages about the server itself.
final class ServerPages {

    private static final int DEFAULT_COUNT = 100;
    private static final int MAX_COUNT = 1000;
    /// The maximum offset into the slow log.
    private static final int OLDEST = 10_000;
    private static final int LARGEST_KEYS = 10;
    private static final int HOT_KEYS = 8;
    private static final Pattern BETWEEN_FIELDS = Pattern.compile(" (?=[a-z-]+=)");

    private ServerPages() {
    }

    /// Whether the server is serving clients, that is, neither loading nor busy with a script.
    static Object health(AdminClient client, Query query) {
        if (client.ask("PING") instanceof Reply.Error(Bytes reason) && !reason.startsWith(Bytes.of("NOPERM"))) {
            throw new AdminException(AdminException.UNAVAILABLE, reason.toString());
        }
        return ordered("status", "ok");
    }

    /// The INFO sections as maps of strings. An extra section counts the commands run by these pages.
    static Object info(AdminClient client, Query query) {
        Reply reply = query.text("section").map(section -> client.ask("INFO", section)).orElseGet(() -> client.ask("INFO"));
        Map<String, Map<String, String>> sections = sections(reply);
        sections.put("Admin", Map.of("admin_commands_processed", String.valueOf(client.ownCommands())));
        return sections;
    }

    /// How many databases the user can select. A client is confined to its namespace by its first command.
    static Object databases(AdminClient client, Query query) {
        client.ask("SCAN", 0, "COUNT", 1);
        return ordered("count", client.databases());
    }

    /// Parses an INFO reply into sections.
    static Map<String, Map<String, String>> sections(Reply reply) {
        Map<String, Map<String, String>> sections = new LinkedHashMap<>();
        Map<String, String> section = new LinkedHashMap<>();
        for (String line : Excerpt.bytes(answer(reply)).toString().lines().toList()) {
            int colon = line.indexOf(':');
            if (line.startsWith("# ")) {
                section = sections.computeIfAbsent(line.substring(2), _ -> new LinkedHashMap<>());
            } else if (colon > 0) {
                section.put(line.substring(0, colon), line.substring(colon + 1));
            }
        }
        return sections;
    }

    /// MEMORY STATS if permitted, and memory use by type for a sample of keys. Pass the cursor to extend the sample.
    static Object memory(AdminClient client, Query query) {
        Map<String, Object> page = new LinkedHashMap<>();
        if (query.number("cursor", 0, 0, Long.MAX_VALUE) == 0 && client.ask("MEMORY", "STATS") instanceof Reply.Map stats) {
            page.put("stats", figures(stats));
        }
        KeyPages.select(client, query);
        List<Bytes> keys = new ArrayList<>();
        page.put("cursor", KeyPages.scan(client, query, keys));
        List<KeyPages.Fact> facts = KeyPages.facts(client, keys);
        Map<String, Map<String, Object>> types = new TreeMap<>();
        facts.forEach(fact -> types.merge(fact.type().toString(), ordered("keys", 1L, "bytes", fact.memory()), (sum, one) ->
                ordered("keys", (long) sum.get("keys") + 1, "bytes", (long) sum.get("bytes") + fact.memory())));
        page.put("types", types);
        Excerpt excerpt = new Excerpt(Excerpt.LARGEST_ANSWER, Excerpt.LARGEST_ANSWER - Json.size(page));
        page.put("largest", excerpt.all(facts.stream().sorted(Comparator.comparingLong(KeyPages.Fact::memory).reversed())
                .limit(LARGEST_KEYS).toList(), fact -> ordered("key", excerpt.text(fact.key()), "type", fact.type(),
                        "bytes", fact.memory())));
        return page;
    }

    private static Object figures(Reply reply) {
        return switch (reply) {
            case Reply.Map(List<Reply.Entry> entries) -> {
                Map<String, Object> figures = new LinkedHashMap<>();
                entries.forEach(entry -> figures.put(Excerpt.bytes(entry.key()).toString(), figures(entry.value())));
                yield figures;
            }
            case Reply.Int(long number) -> number;
            case Reply.Double(double number) -> number;
            default -> Excerpt.bytes(reply);
        };
    }

    /// The entries of CLIENT LIST, oldest first. The cursor is the ID after which the next page starts.
    static Object clients(AdminClient client, Query query) {
        int count = (int) query.number("count", DEFAULT_COUNT, 1, MAX_COUNT);
        List<Long> ids = client.clientsAfter(query.number("cursor", 0, 0, Long.MAX_VALUE), count);
        if (ids.isEmpty()) {
            return ordered("clients", List.of(), "cursor", "0");
        }
        List<Bytes> words = new ArrayList<>(List.of(Bytes.of("CLIENT"), Bytes.of("LIST"), Bytes.of("ID")));
        ids.forEach(id -> words.add(Bytes.of(id)));
        Bytes lines = Excerpt.bytes(answer(client.ask(List.of(Request.of(words))).getFirst()));
        Excerpt excerpt = new Excerpt(Excerpt.DEFAULT_LENGTH);
        return ordered("clients", excerpt.all(lines.toLatin1().lines().toList(), line -> fields(line, excerpt)),
                "cursor", ids.size() < count ? "0" : ids.getLast().toString());
    }

    private static Map<String, Object> fields(String line, Excerpt excerpt) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (String field : BETWEEN_FIELDS.split(line, -1)) {
            int sign = field.indexOf('=');
            fields.put(field.substring(0, sign), excerpt.text(Bytes.ofLatin1(field.substring(sign + 1))));
        }
        return fields;
    }

    /// The reply of HOTKEYS, which is an error while tracking is off.
    static Object hotKeys(AdminClient client, Query query) {
        return ordered("reply", new Excerpt(Excerpt.DEFAULT_LENGTH).reply(
                client.ask("HOTKEYS", "COUNT", query.number("count", HOT_KEYS, 1, MAX_COUNT))));
    }

    /// The reply of CLUSTER SHARDS.
    static Object cluster(AdminClient client, Query query) {
        return ordered("reply", new Excerpt(Excerpt.DEFAULT_LENGTH).reply(client.ask("CLUSTER", "SHARDS")));
    }

    /// The slow log, newest first. The cursor is the number of entries to skip.
    static Object slowLog(AdminClient client, Query query) {
        int from = (int) query.number("cursor", 0, 0, OLDEST);
        int count = (int) query.number("count", DEFAULT_COUNT, 1, MAX_COUNT);
        List<Reply> entries = items(answer(client.ask("SLOWLOG", "GET", from + count)));
        List<Reply> page = entries.subList(Math.min(from, entries.size()), entries.size());
        Excerpt excerpt = new Excerpt(Excerpt.DEFAULT_LENGTH);
        List<Object> shown = excerpt.list(page, entry -> slow(items(entry), excerpt));
        int next = from + shown.size();
        boolean isLast = next >= entries.size() && page.size() < count || next > OLDEST;
        return ordered("entries", shown, "cursor", isLast ? "0" : String.valueOf(next));
    }

    private static Object slow(List<Reply> entry, Excerpt excerpt) {
        return ordered("id", number(entry.get(0)), "time", number(entry.get(1)), "micros", number(entry.get(2)),
                "command", excerpt.texts(items(entry.get(3))), "client", Excerpt.bytes(entry.get(4)),
                "name", excerpt.text(Excerpt.bytes(entry.get(5))));
    }
}
