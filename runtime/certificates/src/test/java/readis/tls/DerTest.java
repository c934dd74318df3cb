package readis.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DerTest {

    /// A BIT STRING of two bytes with 7 unused bits, as in a certificate's key usage.
    @Test
    void bitsAreNumberedFromTheMostSignificantAndMissingOnesAreClear() {
        Der usage = Der.parse(HexFormat.of().parseHex("0303078480"));

        assertThat(IntStream.range(0, 24).filter(usage::hasBit)).containsExactly(0, 5, 8);
    }

    @ParameterizedTest
    @CsvSource({"0, 0400", "127, 047f", "128, 048180", "255, 0481ff", "256, 04820100"})
    void aLengthTakesAsFewBytesAsPossible(int length, String header) {
        Der value = Der.of(Der.OCTET_STRING, new byte[length]);

        assertThat(HexFormat.of().formatHex(value.encoded())).isEqualTo(header + "00".repeat(length));
        assertThat(Der.parse(value.encoded())).isEqualTo(value);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0c02c3a4", "1e0200e4", "1c04000000e4", "1401e4"})
    void eachTypeOfStringHasItsEncoding(String encoded) {
        assertThat(Der.ofHex(encoded).text()).isEqualTo("ä");
    }
}
