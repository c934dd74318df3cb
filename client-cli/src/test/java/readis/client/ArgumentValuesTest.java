package readis.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Bytes;

/// The values of options, as parsed. Nothing connects.
class ArgumentValuesTest {

    @ParameterizedTest
    @CsvSource({"0, -1", "65535, 65536"})
    void aPortIsAnUnsigned16BitNumber(int valid, String invalid) {
        assertThat(parse("-p", String.valueOf(valid)).target().address())
                .isEqualTo(new Address.Tcp(Target.DEFAULT_HOST, valid));
        assertThatThrownBy(() -> parse("-p", invalid).target()).hasMessage("Invalid server port.");
    }

    @Test
    void theLastPatternCountsAndOnlyAQuotedOneIsUnescaped() {
        assertThat(parse("--scan").pattern()).isEmpty();
        assertThat(parse("--pattern", "a*", "--quoted-pattern", "\"\\x62*\"").pattern()).contains(Bytes.of("b*"));
        assertThat(parse("--quoted-pattern", "a*", "--pattern", "\"\\x62*\"").pattern()).contains(Bytes.of("\"\\x62*\""));
    }

    private static Arguments parse(String... words) {
        return Arguments.parse(words, Optional.empty());
    }
}
