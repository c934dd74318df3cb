package readis.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.command.Directive;

class RepeatedDirectivesTest {

    /// SHA-256 of `abc`.
    private static final String HASH = "#ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

    @ParameterizedTest
    @CsvSource({"'', nopass, 0", "abc, " + HASH + ", 0", "abc, nopass, 1", "other, " + HASH + ", 1"})
    void theDefaultUserIsWrittenUnlessItOnlyRestatesRequirepass(String password, String rule, int lines) {
        Directive<String> requirepass = Directive.text("requirepass", "");
        requirepass.set(password);
        Directive<String> users = Directive.text("user", "").onlyInFiles()
                .writtenAs(_ -> List.of(new Directive.Line("user default on " + rule + " ~* &* +@all", true)));

        assertThat(new RepeatedDirectives(List.of(requirepass, users)).missing()).hasSize(lines);
    }

    @Test
    void anUnparsableLineFailsTheRewrite() {
        Directive<String> users = Directive.text("user", "").onlyInFiles()
                .writtenAs(_ -> List.of(new Directive.Line("user o'brien on", true)));

        assertThatThrownBy(() -> new RepeatedDirectives(List.of(users))).hasMessageContaining("'user': Unbalanced quotes");
    }
}
