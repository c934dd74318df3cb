package readis.storage.strings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.storage.TestDatabase;

/// Arguments at the ends of their ranges, with redis-server's replies on x86-64.
class StringBoundsTest {

    private static final String INVALID = "ERR value is not a valid float";

    @ParameterizedTest
    @CsvSource({"1e4932, -1e4932, 0", "1e4932, 1e4932, ERR increment would produce NaN or Infinity",
        "0, 2e4932, " + INVALID, "-0x1p16383, 0x1p16383, 0", "0, 0x1p16384, " + INVALID,
        "0, 1.9e-4951, 0", "0, 1.8e-4951, " + INVALID, "0, 9e-4952, " + INVALID,
        "0, 0x3p-16447, 0", "0, 0x1p-16446, " + INVALID, "0, 0x1p-16447, " + INVALID})
    void incrbyfloatTakesTheRangeOfALongDouble(String value, String increment, String reply) {
        assertThat(new TestDatabase().given("SET k " + value).text("INCRBYFLOAT k " + increment)).isEqualTo(reply);
    }

    @ParameterizedTest
    @CsvSource({"-5 -5, a", "-4 -5, ''", "0 -5, a", "-1 0, ''", "-3 0, a"})
    void getrangeClampsIndexesUnlessBothAreNegativeAndReversed(String range, String reply) {
        assertThat(new TestDatabase().given("SET k abc").text("GETRANGE k " + range)).isEqualTo(reply);
    }
}
