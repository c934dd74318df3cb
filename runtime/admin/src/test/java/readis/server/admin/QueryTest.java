package readis.server.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Bytes;

class QueryTest {

    @ParameterizedTest
    @CsvSource({"abc%41, abcA", "%2541, %41", "a+b, a b"})
    void escapesAreDecoded(String encoded, String decoded) {
        assertThat(Query.parse("key=" + encoded).required("key")).isEqualTo(Bytes.of(decoded));
    }

    @ParameterizedTest
    @CsvSource({"n=1, 1", "n=3, 3", "n=, 2", "other=3, 2"})
    void aNumberMayReachItsBoundsOrBeLeftOut(String query, long number) {
        assertThat(Query.parse(query).number("n", 2, 1, 3)).isEqualTo(number);
    }

    @ParameterizedTest
    @ValueSource(strings = {"n=0", "n=4", "n=x"})
    void anyOtherNumberIsRefused(String query) {
        assertThatThrownBy(() -> Query.parse(query).number("n", 2, 1, 3))
                .hasMessage("The parameter 'n' must be a whole number from 1 to 3.");
    }

    @Test
    void aKeyMayBeEmptyOrContainAnEqualsSign() {
        assertThat(Query.parse("key=").required("key")).isEqualTo(Bytes.EMPTY);
        assertThat(Query.parse("key=a=b").required("key")).isEqualTo(Bytes.of("a=b"));
    }
}
