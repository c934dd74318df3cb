package readis.server.admin;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import readis.protocol.Bytes;
import readis.protocol.SurrogateEscape;

/// Writes maps, lists, texts and numbers as JSON.
///
/// Invalid UTF-8 bytes become lone surrogates (see [SurrogateEscape]). JSON and browsers preserve those, so binary keys
/// survive a round trip. Markup characters are escaped too, in case a response is interpreted as HTML.
final class Json {

    private static final String ESCAPED = "\"\\<>&\u007f\u2028\u2029";
    private static final int ESCAPE_LENGTH = 6;

    private final StringBuilder text = new StringBuilder();

    private Json() {
    }

    /// Encodes a [Map], [List], [Bytes], number or boolean. Any other value is encoded as its string form.
    static String of(Object value) {
        Json json = new Json();
        json.write(value);
        return json.text.toString();
    }

    /// The length of `value` as JSON, in bytes.
    static int size(Object value) {
        return of(value).getBytes(StandardCharsets.UTF_8).length;
    }

    /// The longest prefix of whole characters that takes at most `size` bytes inside a JSON string.
    static Bytes prefix(Bytes text, int size) {
        String letters = SurrogateEscape.decode(text);
        int left = size;
        for (int i = 0; i < letters.length(); i++) {
            char letter = letters.charAt(i);
            left -= isEscaped(letter) ? ESCAPE_LENGTH : utf8Length(letter);
            if (left < 0) {
                boolean splitsPair = i > 0 && Character.isHighSurrogate(letters.charAt(i - 1));
                return SurrogateEscape.encode(letters.substring(0, splitsPair ? i - 1 : i));
            }
        }
        return text;
    }

    private static int utf8Length(char letter) {
        return letter < 0x80 ? 1 : letter < 0x800 ? 2 : 3;
    }

    private static boolean isEscaped(char letter) {
        return letter < ' ' || ESCAPED.indexOf(letter) >= 0 || Character.isSurrogate(letter);
    }

    private void write(Object value) {
        switch (value) {
            case Map<?, ?> map -> writeMap(map);
            case List<?> list -> writeList(list);
            case Bytes bytes -> writeString(SurrogateEscape.decode(bytes));
            case Double number when !Double.isFinite(number) -> writeString(number.toString());
            case Number number -> text.append(number);
            case Boolean flag -> text.append(flag);
            default -> writeString(value.toString());
        }
    }

    private void writeMap(Map<?, ?> map) {
        text.append('{');
        String separator = "";
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            text.append(separator);
            writeString(entry.getKey().toString());
            text.append(':');
            write(entry.getValue());
            separator = ",";
        }
        text.append('}');
    }

    private void writeList(List<?> list) {
        text.append('[');
        for (Iterator<?> items = list.iterator(); items.hasNext();) {
            write(items.next());
            if (items.hasNext()) {
                text.append(',');
            }
        }
        text.append(']');
    }

    private void writeString(String string) {
        text.append('"');
        for (int i = 0; i < string.length(); i++) {
            char letter = string.charAt(i);
            if (isEscaped(letter)) {
                text.append("\\u").append(HexFormat.of().toHexDigits(letter));
            } else {
                text.append(letter);
            }
        }
        text.append('"');
    }
}
