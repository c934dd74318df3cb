package readis.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Bytes;

class QueryTest {

    @ParameterizedTest
    @CsvSource({"abc%41, abcA", "%2541, %41", "a+b, a b"})
    void escapesAreDecoded(String encoded, String decoded) {
        assertThat(Query.parse("key=" + encoded).required("key")).isEqualTo(Bytes.of(decoded));
    }
}
