package readis.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.command.Directive;

/// What YAML takes for its own signs is never silently another value.
class YamlConfigurationTest {

    private static final Path FILE = Path.of("readis.yaml");

    private final Directive<String> password = Directive.text("requirepass", "");

    @Test
    void usage() {
        load("requirepass: \"!s3cret\"");
        assertThat(password.value()).isEqualTo("!s3cret");
        load("requirepass: !!str 0123");
        assertThat(password.value()).isEqualTo("0123");
        load("requirepass:   # none so far");
        assertThat(password.value()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"!s3cret", "!s3 cret", "&s3cret", "&s3 cret", "*s3cret", "#s3cret", "@s3cret", "%s3cret",
        "`s3cret", "{{ password }}", "{s3cret}", "[[s3cret]]", "s3: cret", "|s3cret", ">s3cret", "- s3cret"})
    void aPasswordThatYamlReadsOtherwiseIsRefused(String text) {
        assertThatThrownBy(() -> load("# the server\nrequirepass: " + text)).isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("readis.yaml, at line 2").hasMessageContaining("quotes")
                .hasMessageNotContaining("cret");
        assertThat(password.value()).isEmpty();
    }

    @Test
    void whatIsNoTextIsNamed(@TempDir Path directory) throws Exception {
        assertThatThrownBy(() -> load("port: 1\n# \u0007")).hasMessageContaining("at line 2").hasMessageContaining("U+0007");
        assertThatThrownBy(() -> load("port:\u00a01\nhz: 10")).hasMessageContaining("U+00A0 is on or above this line");
        assertThatThrownBy(() -> load("just a text")).hasMessageContaining("expected a map of directives");
        Path latin = directory.resolve("latin.yaml");
        Files.write(latin, "port: 1\nrequirepass: gr\u00fcn\n".getBytes(StandardCharsets.ISO_8859_1));
        assertThatThrownBy(() -> ConfigurationLine.ofFile(latin)).hasMessageContaining("at line 2")
                .hasMessageContaining("0xFC is not UTF-8");
    }

    private void load(String yaml) {
        new Configuration(List.of(password)).load(YamlConfiguration.lines(FILE, yaml));
    }
}
