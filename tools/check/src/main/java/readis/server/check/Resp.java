package readis.server.check;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import readis.protocol.Bytes;
import readis.protocol.InlineWords;
import readis.protocol.Reply;
import readis.protocol.ReplyEncoder;
import readis.protocol.RespVersion;
import readis.protocol.WireBuffer;

/// Conversions between commands, replies, their bytes and their printed form.
final class Resp {

    private static final int MAX_SHOWN_BYTES = 200;
    private static final int MAX_SHOWN_ITEMS = 9;
    private static final int MAX_REPLY_LINES = 20;
    /// A value that takes more columns than this is shown by its size.
    private static final int MAX_VALUE_COLUMNS = 120;
    private static final int SHOWN_PREFIX = 20;

    private Resp() {
    }

    /// Splits a line with redis-cli's quoting rules.
    static List<String> split(String line) {
        return InlineWords.split(Bytes.ofLatin1(line)).orElseThrow().stream().map(Bytes::toLatin1).toList();
    }

    static Reply bulk(String bytes) {
        return Reply.bulk(Bytes.ofLatin1(bytes));
    }

    static Reply command(List<String> words) {
        return new Reply.Array(words.stream().map(Resp::bulk).toList());
    }

    static String encode(List<String> words) {
        return encode(command(words));
    }

    static String encode(Reply reply) {
        WireBuffer buffer = new WireBuffer();
        ReplyEncoder.encode(reply, RespVersion.RESP2, buffer);
        return new String(buffer.takeAll(), StandardCharsets.ISO_8859_1);
    }

    /// The elements of an array; none for other types.
    static List<Reply> items(Reply reply) {
        return reply instanceof Reply.Array(List<Reply> items) ? items : List.of();
    }

    /// The content of a string or an error; empty for other types.
    static String text(Reply reply) {
        return switch (reply) {
            case Reply.Simple(Bytes text) -> text.toLatin1();
            case Reply.Error(Bytes text) -> text.toLatin1();
            case Reply.Bulk(Bytes text) -> text.toLatin1();
            default -> "";
        };
    }

    /// The lines that redis-cli would print, shortened.
    static List<String> show(Reply reply) {
        return switch (reply) {
            case Reply.Simple _ -> List.of(escape(text(reply)));
            case Reply.Error _ -> List.of("(error) " + escape(text(reply)));
            case Reply.Bulk _ -> List.of('"' + showValue(text(reply)) + '"');
            case Reply.Int(long value) -> List.of("(integer) " + value);
            case Reply.Null _ -> List.of("(nil)");
            case Reply.NullArray _ -> List.of("(nil array)");
            case Reply.Array(List<Reply> items) -> items.isEmpty() ? List.of("(empty array)") : showItems(items);
            default -> List.of();
        };
    }

    private static List<String> showItems(List<Reply> items) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < items.size(); i++) {
            if (i == MAX_SHOWN_ITEMS || lines.size() > MAX_REPLY_LINES) {
                lines.add("(" + (items.size() - i) + " more)");
                break;
            }
            String prefix = (i + 1) + ") ";
            for (String line : show(items.get(i))) {
                lines.add(prefix + line);
                prefix = "   ";
            }
        }
        return lines;
    }

    /// The escaped bytes if they fit on a line. Otherwise their number, and how they begin unless that is binary.
    static String showValue(String bytes) {
        if (!isLong(bytes)) {
            return escape(bytes);
        }
        String prefix = bytes.substring(0, SHOWN_PREFIX);
        return "<" + bytes.length() + " bytes" + (prefix.matches("[ -~\r\n]+") ? ": " + escape(prefix) + "...>" : ">");
    }

    static boolean isLong(String bytes) {
        return escape(bytes).length() > MAX_VALUE_COLUMNS;
    }

    /// Printable ASCII for any bytes, shortened.
    static String escape(String bytes) {
        String shown = bytes.chars().limit(MAX_SHOWN_BYTES).mapToObj(Resp::escape).collect(Collectors.joining());
        return bytes.length() > MAX_SHOWN_BYTES ? shown + "..." : shown;
    }

    private static String escape(int value) {
        return switch (value) {
            case '\r' -> "\\r";
            case '\n' -> "\\n";
            case '\\' -> "\\\\";
            default -> value >= ' ' && value <= '~' ? Character.toString(value) : "\\x%02x".formatted(value);
        };
    }
}
