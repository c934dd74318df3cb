package readis.storage.strings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Bytes;

/// Redis copies a number into a buffer of 5,120 bytes, which includes the terminating zero.
class LongDoubleLengthTest {

    @ParameterizedTest
    @ValueSource(strings = {"00", "0x"})
    void aNumberHasAtMost5119Characters(String prefix) {
        assertThat(LongDouble.parse(Bytes.of(prefix + "0".repeat(5116) + "1")).map(LongDouble::format))
                .contains(Bytes.of("1"));
        assertThat(LongDouble.parse(Bytes.of(prefix + "0".repeat(5117) + "1"))).isEmpty();
    }
}
