package readis.protocol;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;

/// Lossless conversion between arbitrary bytes and a [String].
///
/// Settings are mostly UTF-8, but a password typed in Latin-1 must keep its exact bytes. Valid UTF-8 decodes normally, and
/// each invalid byte becomes a lone surrogate, `U+DC80` to `U+DCFF`, which valid text never contains. Python calls this
/// `surrogateescape` (PEP 383).
public final class SurrogateEscape {

    private static final int ESCAPE = 0xdc00;
    private static final int FIRST = ESCAPE + 0x80;
    private static final int LAST = ESCAPE + 0xff;

    private SurrogateEscape() {
    }

    /// Decodes `bytes`, escaping invalid UTF-8.
    public static String decode(Bytes bytes) {
        ByteBuffer input = ByteBuffer.wrap(bytes.lend());
        CharBuffer text = CharBuffer.allocate(bytes.length());
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        CoderResult result = decoder.decode(input, text, true);
        while (result.isError()) {
            for (int i = 0; i < result.length(); i++) {
                text.put((char) (ESCAPE + (input.get() & 0xff)));
            }
            result = decoder.decode(input, text, true);
        }
        return text.flip().toString();
    }

    /// The inverse of [#decode]. Ordinary text is encoded as UTF-8.
    public static Bytes encode(String text) {
        if (text.chars().noneMatch(SurrogateEscape::isEscape)) {
            return Bytes.of(text);
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        text.codePoints().forEach(letter -> {
            if (isEscape(letter)) {
                bytes.write(letter);
            } else {
                bytes.writeBytes(Character.toString(letter).getBytes(StandardCharsets.UTF_8));
            }
        });
        return Bytes.owning(bytes.toByteArray());
    }

    /// Whether `letter` is an escaped byte.
    public static boolean isEscape(int letter) {
        return letter >= FIRST && letter <= LAST;
    }
}
