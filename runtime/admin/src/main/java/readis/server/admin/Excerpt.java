package readis.server.admin;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import readis.protocol.Bytes;
import readis.protocol.Doubles;
import readis.protocol.Reply;

/// Keeps one answer small, however much there is: long texts are cut, and where the answer is full, a list ends.
///
/// A text that is whole is a string in JSON; one that was cut is `{"text": ..., "length": ...}`, with its whole length in
/// bytes.
final class Excerpt {

    /// How long a text may be, unless a caller wants to see more of it.
    static final int USUAL_LENGTH = 512;
    /// How much one answer holds in all, in bytes.
    static final int LARGEST_ANSWER = 4 << 20;
    /// What an item costs beside its text.
    private static final int ITEM = 32;
    private static final int DEEPEST = 32;

    private final int longest;
    private int left = LARGEST_ANSWER;
    private int depth;

    /// @param longest from how many bytes on a text is cut
    Excerpt(int longest) {
        this.longest = longest;
    }

    /// `text`, or its beginning. No letter is cut in two.
    Object text(Bytes text) {
        int end = Math.min(text.length(), Math.min(longest, Math.max(0, left)));
        left -= end + ITEM;
        if (end == text.length()) {
            return text;
        }
        return ordered("text", text.slice(0, letterBefore(text, end)), "length", text.length());
    }

    /// Where the letter begins that stands at `end`; bytes that are no UTF-8 are letters of their own.
    static int letterBefore(Bytes text, int end) {
        int start = end;
        while (start > Math.max(0, end - 3) && (text.at(start) & 0xc0) == 0x80) {
            start--;
        }
        return (text.at(start) & 0xc0) == 0x80 ? end : start;
    }

    /// The texts of an array, as far as there is room.
    List<Object> texts(List<Reply> items) {
        return list(items, item -> text(bytes(item)));
    }

    /// The same for texts that belong together: all of them, though they may have to be short.
    List<Object> group(List<Reply> items) {
        return items.stream().map(item -> text(bytes(item))).toList();
    }

    /// What `show` makes of `items`, as far as there is room.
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

    /// A reply of any kind with its type, as `{"type": "integer", "value": "1"}`. Numbers are texts, since those of
    /// JavaScript have not all digits. An array of which not all is shown says how much it has: `length`.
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

    /// The same as [#list], but nothing of what is nested too deep.
    private <T> List<Object> inside(List<T> items, Function<T, Object> show) {
        depth++;
        List<Object> shown = depth > DEEPEST ? List.of() : list(items, show);
        depth--;
        return shown;
    }

    /// What a reply says in one text, as it stands in RESP2.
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
