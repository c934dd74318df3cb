package readis.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DerTest {

    /// A BIT STRING of two bytes with 7 unused bits, as in a certificate's key usage.
    @Test
    void bitsAreNumberedFromTheMostSignificantAndMissingOnesAreClear() {
        Der usage = Der.parse(HexFormat.of().parseHex("0303078480"));

        assertThat(IntStream.range(0, 24).filter(usage::hasBit)).containsExactly(0, 5, 8);
    }
}
