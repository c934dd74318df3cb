package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Both sides of each boundary between plain digits and an exponent, as redis-server writes them.
class DoubleLayoutTest {

    @ParameterizedTest
    @ValueSource(strings = {"1", "123", "1230", "12345678901230000000", "1.234567890123e+20", "0.5", "0.000015", "1.5e-6",
        "0.001234567", "1.234567e-4", "1234.1234567", "1.23451234567e+4", "12345.123456"})
    void theTextIsReproduced(String text) {
        assertThat(Doubles.formatShortest(Double.parseDouble(text))).isEqualTo(text);
    }
}
