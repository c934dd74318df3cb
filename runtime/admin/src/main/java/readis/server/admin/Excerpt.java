package readis.server.admin;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import readis.protocol.Bytes;
import readis.protocol.Doubles;
import readis.protocol.Reply;

/// Bounds the size of a response by truncating long strings and lists.
///
/// A complete string is a JSON string. A truncated one is `{"text": ..., "length": ...}`, with its full length in bytes.
final class Excerpt {

    /// The default maximum length of a string.
    static final int USUAL_LENGTH = 512;
    /// The maximum size of a response, in bytes.
    static final int LARGEST_ANSWER = 4 << 20;
    /// The overhead per item.
    private static final int ITEM = 32;
    private static final int DEEPEST = 32;

    private final int longest;
    private int left = LARGEST_ANSWER;
    private int depth;

    /// @param longest the length in bytes at which strings are truncated
    Excerpt(int longest) {
        this.longest = longest;
    }

    /// `text`, truncated at a character boundary if necessary.
    Object text(Bytes text) {
        int end = Math.min(text.length(), Math.min(longest, Math.max(0, left)));
        left -= end + ITEM;
        if (end == text.length()) {
            return text;
        }
        return ordered("text", text.slice(0, letterBefore(text, end)), "length", text.length());
    }

    /// The start of the character at `end`. Each invalid UTF-8 byte counts as one character.
    static int letterBefore(Bytes text, int end) {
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

    /// Keeps every string of a group, truncating them if necessary.
    List<Object> group(List<Reply> items) {
        return items.stream().map(item -> text(bytes(item))).toList();
    }

    /// Applies `show` to as many `items` as fit.
    <T> List<Object> list(List<T> items, Function<T, Object> show) {
        List<Object> shown = new ArrayList<>();
        for (T item : items) {
            if (left <= 0) {
                break;
            }
            left -= ITEM;
            shown.add(show.apply(item));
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
