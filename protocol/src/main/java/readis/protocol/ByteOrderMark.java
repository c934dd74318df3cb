package readis.protocol;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Stream;

/// The character U+FEFF at the start of a text file, whose bytes identify the file's encoding.
///
/// Windows editors may write one before UTF-8, and `>` in Windows PowerShell writes one before UTF-16. It is invisible, so a
/// reader that keeps it misreads the first word. Only readers of text remove it: in a value, these bytes are data.
public enum ByteOrderMark {
    NONE(StandardCharsets.UTF_8),
    UTF_8(StandardCharsets.UTF_8, 0xef, 0xbb, 0xbf),
    UTF_16_LE(StandardCharsets.UTF_16LE, 0xff, 0xfe),
    UTF_16_BE(StandardCharsets.UTF_16BE, 0xfe, 0xff);

    private final Charset charset;
    /// One character per byte.
    private final String mark;

    ByteOrderMark(Charset charset, int... mark) {
        this.charset = charset;
        this.mark = new String(mark, 0, mark.length);
    }

    /// The mark that `file` starts with.
    public static ByteOrderMark of(Bytes file) {
        return Stream.of(UTF_8, UTF_16_LE, UTF_16_BE).filter(known -> file.startsWith(Bytes.ofLatin1(known.mark)))
                .findFirst().orElse(NONE);
    }

    /// `file` without its mark, converted to UTF-8 if it is UTF-16. A file without a mark is returned unchanged.
    public static Bytes strip(Bytes file) {
        ByteOrderMark found = of(file);
        Bytes body = file.slice(found.length(), file.length());
        return found.isUtf16() ? Bytes.of(new String(body.lend(), found.charset)) : body;
    }

    /// `text` without its mark, which Java's UTF-8 decoder keeps.
    public static String strip(String text) {
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /// In bytes.
    public int length() {
        return mark.length();
    }

    public boolean isUtf16() {
        return !charset.equals(StandardCharsets.UTF_8);
    }

    /// This mark, followed by `text` in its encoding. UTF-8 is encoded by [SurrogateEscape].
    public Bytes encode(String text) {
        Bytes body = isUtf16() ? Bytes.owning(text.getBytes(charset)) : SurrogateEscape.encode(text);
        byte[] file = Arrays.copyOf(Bytes.ofLatin1(mark).lend(), length() + body.length());
        body.copyTo(file, length());
        return Bytes.owning(file);
    }
}
