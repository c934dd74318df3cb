package readis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.command.Directive;

/// How `notify-keyspace-events` is parsed and shown.
class NotificationSettingTest {

    private final Directive<String> setting = new Studio().messages().notifications().classes();

    @ParameterizedTest
    @CsvSource({"KEA, AKE", "mEnKA, AKEm", "g$lshzxetdK, AK", "g$lshzxet, g$lshzxet", "Endxg, gxdnE", "KK, K"})
    void theLettersAreShownInTheOrderOfRedis(String letters, String shown) {
        setting.set(letters);
        assertThat(setting.text()).isEqualTo(shown);
    }

    @Test
    void anUnknownLetterIsRefused() {
        assertThatThrownBy(() -> setting.set("KEa")).hasMessage("Invalid event class character. Use 'Ag$lshzxeKEtmdn'.");
    }
}
