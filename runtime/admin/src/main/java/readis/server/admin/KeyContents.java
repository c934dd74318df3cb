package readis.server.admin;

import static readis.server.admin.Excerpt.ordered;
import static readis.server.admin.KeyPages.answer;
import static readis.server.admin.KeyPages.items;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// One page of a key's value, read with commands whose cost is proportional to their output.
///
/// The cursor depends on the type: an index for strings, lists and sorted sets, the HSCAN or SSCAN cursor, or the last
/// stream ID. `0` marks the end.
final class KeyContents {

    private static final int DEFAULT_COUNT = 100;
    private static final int MAX_ITEMS = 1000;
    /// A string gets a larger excerpt, because it is the only item.
    private static final int PIECE = 4096;

    private final AdminClient client;
    private final Bytes key;
    private final Query query;
    private final Excerpt excerpt;
    private final long count;

    private KeyContents(AdminClient client, Bytes key, Query query) {
        this.client = client;
        this.key = key;
        this.query = query;
        excerpt = new Excerpt((int) query.number("bytes", Excerpt.DEFAULT_LENGTH, 1, Excerpt.LARGEST_ANSWER),
                Excerpt.LARGEST_ANSWER - Json.size(key));
        count = query.number("count", DEFAULT_COUNT, 1, MAX_ITEMS);
    }

    /// `length`, `items` or `text`, and the `cursor` for what comes next.
    static Map<String, Object> of(AdminClient client, KeyPages.Fact fact, Query query) {
        KeyContents contents = new KeyContents(client, fact.key(), query);
        return switch (fact.type().toString()) {
            case "string" -> contents.string();
            case "list" -> contents.list();
            case "hash" -> contents.scanned("HLEN", "HSCAN", 2);
            case "set" -> contents.scanned("SCARD", "SSCAN", 1);
            case "zset" -> contents.sortedSet();
            case "stream" -> contents.stream();
            default -> ordered("length", 0, "items", List.of(), "cursor", "0");
        };
    }

    private long length(String command) {
        return KeyPages.number(answer(client.ask(command, key)));
    }

    private long place() {
        return query.number("cursor", 0, 0, Long.MAX_VALUE - MAX_ITEMS - Excerpt.LARGEST_ANSWER);
    }

    private static String cursor(long next, long length) {
        return next < length ? String.valueOf(next) : "0";
    }

    /// A character split by the end of this page moves to the next page.
    private Map<String, Object> string() {
        long length = length("STRLEN");
        long from = place();
        int max = (int) query.number("bytes", PIECE, 4, Excerpt.LARGEST_ANSWER);
        Bytes part = Excerpt.bytes(answer(client.ask("GETRANGE", key, from, from + max)));
        Bytes shown = excerpt.prefix(part, max);
        return ordered("length", length, "text", shown, "cursor", cursor(from + shown.length(), length));
    }

    private Map<String, Object> list() {
        long length = length("LLEN");
        long from = place();
        List<Object> shown = excerpt.texts(items(answer(client.ask("LRANGE", key, from, from + count - 1))));
        return ordered("length", length, "items", shown, "cursor", cursor(from + shown.size(), length));
    }

    private Map<String, Object> sortedSet() {
        long length = length("ZCARD");
        long from = place();
        Reply found = answer(client.ask("ZRANGE", key, from, from + count - 1, "WITHSCORES"));
        List<Object> shown = excerpt.list(pairs(items(found)), excerpt::group);
        return ordered("length", length, "items", shown, "cursor", cursor(from + shown.size(), length));
    }

    /// SCAN may return more than requested, and returns a small value whole. `omitted` counts what did not fit.
    private Map<String, Object> scanned(String size, String command, int group) {
        long length = length(size);
        Bytes cursor = query.text("cursor").orElse(Bytes.of("0"));
        List<Reply> found = items(answer(client.ask(command, key, cursor, "COUNT", count)));
        List<Reply> texts = items(found.get(1));
        List<Object> shown = group == 1 ? excerpt.all(texts, member -> excerpt.text(Excerpt.bytes(member)))
                : excerpt.all(pairs(texts), excerpt::group);
        return ordered("length", length, "items", shown, "omitted", texts.size() / group - shown.size(),
                "cursor", Excerpt.bytes(found.get(0)));
    }

    /// Entries as `[id, [field, value, ...]]`.
    private Map<String, Object> stream() {
        long length = length("XLEN");
        Object start = query.text("cursor").<Object>map(last -> Bytes.of("(" + last)).orElse("-");
        List<Reply> entries = items(answer(client.ask("XRANGE", key, start, "+", "COUNT", count)));
        List<Object> shown = excerpt.list(entries, entry ->
                List.of(Excerpt.bytes(items(entry).get(0)), excerpt.texts(items(items(entry).get(1)))));
        boolean isAll = shown.size() == entries.size() && entries.size() < count;
        return ordered("length", length, "items", shown,
                "cursor", isAll ? "0" : Excerpt.bytes(items(entries.get(shown.size() - 1)).get(0)));
    }

    private static List<List<Reply>> pairs(List<Reply> texts) {
        return IntStream.range(0, texts.size() / 2).mapToObj(pair -> texts.subList(2 * pair, 2 * pair + 2)).toList();
    }
}
