package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class SurrogateEscapeTest {

    @Example
    void usage() {
        assertThat(SurrogateEscape.decode(Bytes.of("grün"))).isEqualTo("grün");
        assertThat(SurrogateEscape.decode(Bytes.ofLatin1("grün"))).isEqualTo("gr\udcfcn");
        assertThat(SurrogateEscape.encode("gr\udcfcn")).isEqualTo(Bytes.ofLatin1("grün"));
    }

    @Property
    void anyBytesPassAText(@ForAll byte[] bytes) {
        Bytes any = Bytes.owning(bytes);
        assertThat(SurrogateEscape.encode(SurrogateEscape.decode(any))).isEqualTo(any);
    }

    @Property
    void textIsItsUtf8(@ForAll String text) {
        String valid = Bytes.of(text).toString();
        assertThat(SurrogateEscape.encode(valid)).isEqualTo(Bytes.of(valid));
        assertThat(SurrogateEscape.decode(Bytes.of(valid))).isEqualTo(valid);
    }

    /// The second half of U+1F480 in UTF-16 is U+DC80, which looks like an escape.
    @Property
    void invalidBytesAmidTextAreEscapedOneByOne(@ForAll("texts") String before, @ForAll("invalid") String invalid,
            @ForAll("texts") String after) {
        Bytes bytes = Bytes.ofLatin1(Bytes.of(before).toLatin1() + invalid + Bytes.of(after).toLatin1());
        String escapes = invalid.chars().mapToObj(code -> Character.toString(0xdc00 + code)).collect(Collectors.joining());
        assertThat(SurrogateEscape.decode(bytes)).isEqualTo(before + escapes + after);
        assertThat(SurrogateEscape.encode(before + escapes + after)).isEqualTo(bytes);
    }

    @Provide
    Arbitrary<String> texts() {
        return Arbitraries.of("", "a", "ü", Character.toString(0x1f480));
    }

    /// Stray bytes, two incomplete sequences, an overlong one, and an encoded surrogate, in Latin-1.
    @Provide
    Arbitrary<String> invalid() {
        return Arbitraries.of("\u0080", "\u00ff", "\u00c3", "\u00e2\u0082", "\u00c0\u0080", "\u00ed\u00b2\u0080");
    }
}
