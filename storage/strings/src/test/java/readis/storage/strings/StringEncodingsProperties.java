package readis.storage.strings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.storage.Fingerprint;
import readis.storage.JavaHeap;
import readis.storage.StubSet;
import readis.storage.TestDatabase;

/// Every operation of a [StringValue] in every encoding, on each side of the encodings' limits.
class StringEncodingsProperties {

    /// Text, encoding and bytes in the heap. Numbers below 10000 are shared, and up to 8 bytes are packed into a field.
    private static final List<String> CASES = List.of("-1 int 24", "0 int 0", "9999 int 0", "10000 int 24", "01 embstr 24",
            "12345678 int 24", "abcdefgh embstr 24", "abcdefghi embstr 40", "x".repeat(44) + " embstr 72",
            "x".repeat(45) + " raw 80");

    @Example
    @Law("STO-5")
    void everyEncodingAndItsCopyBehaveAsTheSameBytes() {
        for (String each : CASES) {
            String text = each.split(" ", 2)[0];
            StringValue value = StringValue.of(Bytes.of(text));
            assertThat(text + " " + value.encoding() + " " + value.weight()).isEqualTo(each);
            assertThat(value.copy().encoding()).isEqualTo(value.encoding());
            assertThat(value.copy().isShared()).isFalse();
            for (StringValue form : List.of(value, value.copy(), RawString.from(value), RawString.from(value).copy())) {
                Fingerprint fingerprint = new Fingerprint();
                form.addTo(fingerprint);

                assertThat(fingerprint).hasToString(new Fingerprint().mix(0).mix(Bytes.of(text)).toString());
                assertThat(form.slice(1, form.length())).hasToString(text.substring(1));
                assertThat(Bytes.copyOf(form.lend(), 0, form.length())).hasToString(text);
                assertThat(form.asNumber().isPresent()).isEqualTo(each.contains(" int "));
                assertThat(form.type()).isEqualTo("string");
                assertThat(form.spare()).isZero();
            }
        }
    }

    /// A sparse HyperLogLog edits its bytes this way. Growing afterwards must show zeros, not old bytes.
    @Example
    @Law("STO-11")
    void anyRangeCanBeReplacedByMoreOrFewerBytes() {
        for (int from = 0; from <= 4; from++) {
            for (int to = from; to <= 4; to++) {
                for (String others : List.of("", "X", "XYZ")) {
                    RawString raw = RawString.owning(Bytes.of("abcd").toArray());
                    raw.replace(from, to, Bytes.of(others).toArray());
                    raw.growTo(raw.length() + 2);
                    raw.put(raw.length() - 1, (byte) '!');

                    assertThat(raw.bytes()).hasToString(new StringBuilder("abcd").replace(from, to, others) + "\0!");
                    assertThat(raw.at(raw.length() - 1)).isEqualTo((byte) '!');
                    assertThat(raw.weight()).isEqualTo(32 + JavaHeap.bytes(raw.length() + raw.spare()));
                }
            }
        }
    }

    @Example
    void lcsRefusesAnotherTypeABadLengthAndTooLargeATable() {
        TestDatabase database = new TestDatabase((keyspace, clock) -> StringRoom.rows(keyspace, clock, () -> 4 * 9))
                .given("MSET a xy b xyz");
        database.keyspace().databases().getFirst().set(Bytes.of("set"), new StubSet(1));

        assertThat(Stream.of("LCS a a", "LCS a b", "LCS a set", "LCS a a MINMATCHLEN x").map(database::text))
                .containsExactly(
                "xy", "ERR Insufficient memory, transient memory for LCS exceeds proto-max-bulk-len",
                "ERR The specified keys must contain string values", "ERR value is not an integer or out of range");
    }
}
