package readis.server.admin;

import static readis.server.admin.AdminClient.request;
import static readis.server.admin.Excerpt.ordered;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import readis.protocol.Bytes;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;

/// `/keys` and `/tags` list keys, `/key` shows one. All go on where a cursor says, as SCAN does.
final class KeyPages {

    private static final int USUAL_COUNT = 100;
    private static final int MOST_KEYS = 1000;
    private static final Bytes NONE = Bytes.of("none");
    private static final Bytes UNKNOWN = Bytes.of("ERR unknown command");

    private KeyPages() {
    }

    /// Some keys with their types, deadlines and sizes. A page may have none although there are more: the cursor tells.
    static Object keys(AdminClient client, Query query) {
        select(client, query);
        List<Bytes> keys = new ArrayList<>();
        Bytes cursor = scan(client, query, keys);
        return page(client, cursor, keys);
    }

    private static Object page(AdminClient client, Bytes cursor, List<Bytes> keys) {
        Excerpt excerpt = new Excerpt(Excerpt.USUAL_LENGTH);
        return ordered("cursor", cursor, "keys", excerpt.list(facts(client, keys), fact -> ordered("key", fact.key(),
                "type", fact.type(), "ttl", fact.ttl(), "memory", fact.memory())));
    }

    /// The same for the keys that bear a tag: the module for tags knows them.
    static Object tagged(AdminClient client, Query query) {
        select(client, query);
        Reply reply = client.ask("TAGKEYS", query.required("tag"), cursor(query), "COUNT", count(query));
        if (reply instanceof Reply.Error(Bytes text) && text.startsWith(UNKNOWN)) {
            throw new AdminException(AdminException.NOT_FOUND, "The module for tags is not loaded.");
        }
        List<Reply> found = items(answer(reply));
        return page(client, Excerpt.bytes(found.get(0)), items(found.get(1)).stream().map(Excerpt::bytes).toList());
    }

    private static Bytes cursor(Query query) {
        return query.text("cursor").orElse(Bytes.of("0"));
    }

    private static long count(Query query) {
        return query.number("count", USUAL_COUNT, 1, MOST_KEYS);
    }

    /// What is told of a key in a list.
    ///
    /// @param ttl how long it still has, in ms; below 0 when it has no deadline
    /// @param memory in bytes; 0 where the user may not ask
    record Fact(Bytes key, Bytes type, long ttl, long memory) {
    }

    /// Chooses the database of the query.
    static void select(AdminClient client, Query query) {
        long database = query.number("db", 0, 0, Integer.MAX_VALUE);
        if (database != 0) {
            answer(client.ask("SELECT", database));
        }
    }

    /// Adds to `keys` what one step of SCAN finds, and gives the cursor for the next one.
    static Bytes scan(AdminClient client, Query query, List<Bytes> keys) {
        List<Object> words = new ArrayList<>(List.of("SCAN", cursor(query), "COUNT", count(query)));
        query.text("match").ifPresent(pattern -> words.addAll(List.of("MATCH", pattern)));
        query.text("type").ifPresent(type -> words.addAll(List.of("TYPE", type)));
        List<Reply> found = items(answer(client.ask(words.toArray())));
        items(found.get(1)).forEach(key -> keys.add(Excerpt.bytes(key)));
        return Excerpt.bytes(found.get(0));
    }

    /// What is told of `keys`, without those that are gone by now.
    static List<Fact> facts(AdminClient client, List<Bytes> keys) {
        List<Request> questions = keys.stream().flatMap(key -> List.of(request("TYPE", key), request("PTTL", key),
                request("MEMORY", "USAGE", key)).stream()).toList();
        List<Reply> answers = client.ask(questions);
        List<Fact> facts = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            Bytes type = Excerpt.bytes(answer(answers.get(3 * i)));
            if (!type.equals(NONE)) {
                facts.add(new Fact(keys.get(i), type, number(answers.get(3 * i + 1)),
                        Math.max(0, number(answers.get(3 * i + 2)))));
            }
        }
        return facts;
    }

    /// One key with a part of what it holds. `bytes` says how much is shown of each text; for a string, the cursor is where
    /// it goes on.
    static Object key(AdminClient client, Query query) {
        select(client, query);
        Bytes key = query.required("key");
        List<Fact> facts = facts(client, List.of(key));
        if (facts.isEmpty()) {
            throw new AdminException(AdminException.NOT_FOUND, "There is no such key (any more).");
        }
        Fact fact = facts.getFirst();
        Map<String, Object> page = ordered("key", key, "type", fact.type(), "ttl", fact.ttl(), "memory", fact.memory(),
                "encoding", Excerpt.bytes(client.ask("OBJECT", "ENCODING", key)));
        page.putAll(KeyContents.of(client, fact, query));
        return page;
    }

    /// `reply`, unless it is an error: then that is what the caller gets.
    static Reply answer(Reply reply) {
        if (reply instanceof Reply.Error(Bytes text)) {
            boolean isDenied = text.startsWith(Bytes.of("NOPERM"));
            throw new AdminException(isDenied ? AdminException.FORBIDDEN : AdminException.BAD_REQUEST, text.toString());
        }
        return reply;
    }

    static List<Reply> items(Reply reply) {
        return switch (reply) {
            case Reply.Array(List<Reply> items) -> items;
            case Reply.Set(List<Reply> items) -> items;
            default -> List.of();
        };
    }

    /// The number in `reply`; -1 where there is none.
    static long number(Reply reply) {
        return reply instanceof Reply.Int(long number) ? number : Integers.parse(Excerpt.bytes(reply)).orElse(-1);
    }
}
