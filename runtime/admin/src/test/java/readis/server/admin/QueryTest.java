package readis.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Bytes;

class QueryTest {

    @ParameterizedTest
    @CsvSource({"abc%, abc%", "abc%4, abc%4", "abc%41, abcA", "%4g, %4g", "%g4, %g4", "%%41, %A", "%2541, %41", "a+b, a b"})
    void anIncompleteEscapeIsKeptLiterally(String encoded, String decoded) {
        assertThat(Query.parse("key=" + encoded).required("key")).isEqualTo(Bytes.of(decoded));
    }
}
