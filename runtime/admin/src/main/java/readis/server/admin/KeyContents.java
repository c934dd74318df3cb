package readis.server.admin;

import static readis.server.admin.Excerpt.ordered;
import static readis.server.admin.KeyPages.answer;
import static readis.server.admin.KeyPages.items;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// One page of a key's value, read with commands whose cost is proportional to their output.
///
/// The cursor depends on the type: an index for strings, lists and sorted sets, the HSCAN or SSCAN cursor, or the last
/// stream ID. `0` marks the end. A cursor such as `6:2:3fa1` leaves out the first two items that the scan finds at 6, if
/// their names still have that checksum.
final class KeyContents {

    private static final int DEFAULT_COUNT = 100;
    private static final int MAX_ITEMS = 1000;
    /// A string gets a larger excerpt, because it is the only item.
    private static final int PIECE = 4096;
    /// How many items a checksum covers. One would not do, because a list may repeat its items.
    private static final int OVERLAP = 16;
    private static final Pattern INSIDE_A_RESULT = Pattern.compile("(\\d+):(\\d{1,9}):\\w+");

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
            case "list" -> contents.indexed("LLEN", 1);
            case "hash" -> contents.scanned("HLEN", "HSCAN", 2);
            case "set" -> contents.scanned("SCARD", "SSCAN", 1);
            case "zset" -> contents.indexed("ZCARD", 2);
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

    /// A page of a list or a sorted set. Its checksums `before` and `after` cover the items that precede its start and its
    /// end. If `before` is not the previous page's `after`, a write has moved items across the boundary.
    private Map<String, Object> indexed(String size, int group) {
        long length = length(size);
        long from = place();
        int overlap = Math.clamp(from, 0, OVERLAP);
        List<Reply> found = items(answer(group == 1 ? client.ask("LRANGE", key, from - overlap, from + count - 1)
                : client.ask("ZRANGE", key, from - overlap, from + count - 1, "WITHSCORES")));
        List<Object> shown = page(found, overlap, group);
        return ordered("length", length, "items", shown, "cursor", cursor(from + shown.size(), length),
                "before", checksumBefore(overlap, found, group),
                "after", checksumBefore(overlap + shown.size(), found, group));
    }

    private static int checksumBefore(int item, List<Reply> found, int group) {
        return found.stream().limit((long) item * group).skip((long) Math.max(0, item - OVERLAP) * group)
                .map(Excerpt::bytes).toList().hashCode();
    }

    /// As many items as fit, after the first `skipped` ones. An item consists of `group` replies.
    private List<Object> page(List<Reply> found, int skipped, int group) {
        List<Reply> texts = found.stream().skip((long) skipped * group).toList();
        return group == 1 ? excerpt.page(texts, this::text) : excerpt.page(pairs(texts), excerpt::group);
    }

    /// A scan's cursor cannot point into the middle of a result, so a result that does not fit is requested again, with a
    /// lower count. Even a count of 1 gives a whole bucket, or all of a small value. Then the cursor counts the items shown.
    private Map<String, Object> scanned(String size, String command, int group) {
        long length = length(size);
        String cursor = query.text("cursor").map(Bytes::toString).orElse("0");
        Matcher inside = INSIDE_A_RESULT.matcher(cursor);
        String start = inside.matches() ? inside.group(1) : cursor;
        int counted = inside.matches() ? Integer.parseInt(inside.group(2)) : 0;
        long step = inside.matches() ? 1 : count;
        while (true) {
            List<Reply> found = items(answer(client.ask(command, key, start, "COUNT", step)));
            List<Reply> result = items(found.get(1));
            // A write or a step of rehashing may have changed the result. Repeating an item is better than missing one.
            int skipped = cursor.equals(cursorInside(start, result, group, counted)) ? counted : 0;
            List<Object> shown = page(result, skipped, group);
            boolean isWhole = skipped + shown.size() >= result.size() / group;
            if (isWhole || step == 1) {
                return ordered("length", length, "items", shown, "cursor",
                        isWhole ? Excerpt.bytes(found.get(0)) : cursorInside(start, result, group, skipped + shown.size()));
            }
            step = Math.max(1, Math.min(step, shown.size()) / 2);
        }
    }

    private static String cursorInside(String start, List<Reply> result, int group, int shown) {
        List<Bytes> names = IntStream.range(0, Math.min(shown, result.size() / group))
                .mapToObj(item -> Excerpt.bytes(result.get(item * group))).toList();
        return start + ":" + shown + ":" + Integer.toHexString(names.hashCode());
    }

    private Map<String, Object> stream() {
        long length = length("XLEN");
        Object start = query.text("cursor").<Object>map(last -> Bytes.of("(" + last)).orElse("-");
        // The extra entry shows whether there is another page.
        List<Reply> entries = items(answer(client.ask("XRANGE", key, start, "+", "COUNT", count + 1)));
        List<Object> shown = excerpt.page(entries.stream().limit(count).toList(), this::entry);
        boolean isAll = shown.size() == entries.size();
        return ordered("length", length, "items", shown,
                "cursor", isAll ? "0" : Excerpt.bytes(items(entries.get(shown.size() - 1)).get(0)));
    }

    /// `[id, [field, value, ...]]`. If the entry is too large for a page, a third element counts the values left out.
    private Object entry(Reply entry) {
        Bytes id = Excerpt.bytes(items(entry).get(0));
        List<Reply> words = items(items(entry).get(1));
        List<Object> shown = excerpt.texts(words);
        return shown.size() == words.size() ? List.of(id, shown) : List.of(id, shown, words.size() / 2 - shown.size() / 2);
    }

    private Object text(Reply item) {
        return excerpt.text(Excerpt.bytes(item));
    }

    private static List<List<Reply>> pairs(List<Reply> texts) {
        return IntStream.range(0, texts.size() / 2).mapToObj(pair -> texts.subList(2 * pair, 2 * pair + 2)).toList();
    }
}
