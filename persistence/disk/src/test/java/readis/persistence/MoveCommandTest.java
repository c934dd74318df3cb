package readis.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MoveCommandTest {

    /// The PowerShell Language Specification lists these five as `single-quote-character`.
    @Test
    void everyKindOfApostropheIsDoubledForPowerShell() {
        assertThat(MoveCommand.quotedForPowerShell("C:\\O'Neil\\O’Neil\\‘a‚b‛\\dump.rdb"))
                .isEqualTo("'C:\\O''Neil\\O’’Neil\\‘‘a‚‚b‛‛\\dump.rdb'");
    }
}
