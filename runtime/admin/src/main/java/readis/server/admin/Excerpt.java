package readis.server.admin;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import readis.protocol.Bytes;
import readis.protocol.Doubles;
import readis.protocol.Reply;

/// Bounds the size of a response by truncating long strings and lists. It counts the bytes of the JSON, in which one
/// byte of a value can take six.
///
/// A complete string is a JSON string. A truncated one is `{"text": ..., "length": ...}`, with its full length in bytes.
final class Excerpt {

    /// The default maximum length of a string.
    static final int DEFAULT_LENGTH = 512;
    /// The maximum size of a response, in bytes.
    static final int LARGEST_ANSWER = 4 << 20;
    /// Reserved for a page's fixed fields, and for the punctuation of the item that reaches the limit.
    static final int MARGIN = 4096;
    /// The bytes that an item gets for its strings, however many items follow.
    private static final int SMALLEST_SHARE = 64;
    private static final int DEEPEST = 32;

    private final int longest;
    private int left;
    private int depth;

    /// @param longest the length in bytes at which strings are truncated
    Excerpt(int longest) {
        this(longest, LARGEST_ANSWER);
    }

    /// @param size the bytes available in the response
    Excerpt(int longest, int size) {
        this.longest = longest;
        left = size - MARGIN;
    }

    /// `text`, truncated at a character boundary if necessary.
    Object text(Bytes text) {
        Bytes start = prefix(text, longest);
        Object shown = start.length() == text.length() ? text : ordered("text", start, "length", text.length());
        left -= Json.size(shown);
        return shown;
    }

    /// As many whole characters of the first `length` bytes as fit.
    Bytes prefix(Bytes text, int length) {
        int end = Math.clamp(left, 0, length);
        return Json.prefix(end < text.length() ? text.slice(0, letterBefore(text, end)) : text, left);
    }

    /// The start of the character at `end`. Each invalid UTF-8 byte counts as one character.
    private static int letterBefore(Bytes text, int end) {
        int start = end;
        while (start > Math.max(0, end - 3) && (text.at(start) & 0xc0) == 0x80) {
            start--;
        }
        return (text.at(start) & 0xc0) == 0x80 ? end : start;
    }

    /// As many strings of an array as fit.
    List<Object> texts(List<Reply> items) {
        return list(items, item -> text(bytes(item)));
    }

    /// Keeps every string of a small group. The shorter ones get their space first, so a long member leaves its score whole.
    List<Object> group(List<Reply> items) {
        Object[] shown = new Object[items.size()];
        IntStream.range(0, shown.length).boxed().sorted(Comparator.comparingInt(i -> bytes(items.get(i)).length()))
                .forEachOrdered(i -> shown[i] = text(bytes(items.get(i))));
        return List.of(shown);
    }

    /// Applies `show` to as many `items` as fit.
    <T> List<Object> list(List<T> items, Function<T, Object> show) {
        return list(items, show, 0);
    }

    /// Like [#list], but ends before an item that does not fit, so that the next page can show it whole. Only an item that
    /// is too large for a page of its own is truncated to fit.
    <T> List<Object> page(List<T> items, Function<T, Object> show) {
        int before = left;
        List<Object> shown = list(items, show);
        boolean isLastCut = left < 0 && shown.size() > 1;
        // A page is the only list of its response, and a caller may try another in its place.
        left = before;
        return isLastCut ? shown.subList(0, shown.size() - 1) : shown;
    }

    /// Like [#list], but truncates earlier items to leave space for the later ones. For the result of a SCAN, whose cursor
    /// cannot return to an omitted item.
    <T> List<Object> all(List<T> items, Function<T, Object> show) {
        return list(items, show, Math.min(MARGIN, left / Math.max(1, items.size())));
    }

    /// @param share the bytes to keep free for each later item
    private <T> List<Object> list(List<T> items, Function<T, Object> show, long share) {
        List<Object> shown = new ArrayList<>();
        while (shown.size() < items.size() && left > 0) {
            int before = left;
            long reserved = share * (items.size() - shown.size() - 1);
            left = (int) Math.max(Math.min(before, SMALLEST_SHARE), before - reserved);
            shown.add(show.apply(items.get(shown.size())));
            left = before - Json.size(shown.getLast()) - ",".length();
        }
        return shown;
    }

    /// A reply with its type, as in `{"type": "integer", "value": "1"}`. Numbers are strings, because JavaScript numbers
    /// lose precision. A truncated array includes its full `length`.
    Object reply(Reply reply) {
        return switch (reply) {
            case Reply.Simple(Bytes text) -> typed("status", text(text));
            case Reply.Error(Bytes text) -> typed("error", text(text));
            case Reply.BulkError(Bytes text) -> typed("error", text(text));
            case Reply.Int(long number) -> typed("integer", String.valueOf(number));
            case Reply.Bulk(Bytes text) -> typed("string", text(text));
            case Reply.Verbatim(Bytes _, Bytes text) -> typed("text", text(text));
            case Reply.Double _, Reply.Decimal _ -> typed("double", bytes(reply));
            case Reply.BigNumber(Bytes digits) -> typed("integer", text(digits));
            case Reply.Bool(boolean value) -> typed("boolean", value);
            case Reply.Array(List<Reply> items) -> items("array", items);
            case Reply.Set(List<Reply> items) -> items("set", items);
            case Reply.Push(List<Reply> items) -> items("array", items);
            case Reply.Several(List<Reply> items) -> items("array", items);
            case Reply.Map(List<Reply.Entry> entries) -> entries(entries);
            case Reply.Attribute(List<Reply.Entry> _, Reply inner) -> reply(inner);
            case Reply.Null _, Reply.NullArray _ -> ordered("type", "null");
            case Reply.None _ -> ordered("type", "none");
        };
    }

    private static Object typed(String type, Object value) {
        return ordered("type", type, "value", value);
    }

    private Object items(String type, List<Reply> items) {
        return ordered("type", type, "length", items.size(), "items", inside(items, this::reply));
    }

    private Object entries(List<Reply.Entry> entries) {
        return ordered("type", "map", "length", entries.size(), "items",
                inside(entries, entry -> List.of(reply(entry.key()), reply(entry.value()))));
    }

    /// Like [#list], but omits items that are nested too deeply.
    private <T> List<Object> inside(List<T> items, Function<T, Object> show) {
        depth++;
        List<Object> shown = depth > DEEPEST ? List.of() : list(items, show);
        depth--;
        return shown;
    }

    /// A reply's value as one string, in its RESP2 form.
    static Bytes bytes(Reply reply) {
        return switch (reply) {
            case Reply.Bulk(Bytes text) -> text;
            case Reply.Simple(Bytes text) -> text;
            case Reply.Error(Bytes text) -> text;
            case Reply.Verbatim(Bytes _, Bytes text) -> text;
            case Reply.Int(long number) -> Bytes.of(number);
            case Reply.Double(double number) -> Bytes.of(Doubles.format(number));
            case Reply.Decimal(Bytes digits) -> digits;
            default -> Bytes.EMPTY;
        };
    }

    /// A map of these names and values in their order.
    static Map<String, Object> ordered(Object... namesAndValues) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            map.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return map;
    }
}
