package readis.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuotedPathsTest {

    private static final Path YAML = Path.of("readis.yaml");

    @ParameterizedTest
    @ValueSource(strings = {"dir \"C:\\Users\\ann\\data\"", "include \"C:\\Conf\\*.conf\"", "LOGFILE\t\"d:\\temp\\a.log\"",
        "dir \"C:\\x86\"", "dir \"C:\\\"", "aclfile \"C:\\\\Users\\ann\"", "loadmodule \"C:/modules\\notes.jar\" 5"})
    void aBackslashThatWouldBeLostIsRefused(String line) {
        assertThat(ConfigurationLine.ofText("", line).fault()).contains(QuotedPaths.ADVICE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"C:\\Users\\ann", "'C:\\Users\\ann'", "\"C:\\\\Users\\\\ann\""})
    void otherSpellingsKeepTheirBackslashes(String path) {
        assertThat(ConfigurationLine.ofText("", "dir " + path).values()).containsExactly("C:\\Users\\ann");
        assertThat(YamlConfiguration.lines(YAML, "dir: " + path).getFirst().values()).containsExactly("C:\\Users\\ann");
    }

    @Test
    void aRewrittenPathIsReadBack() {
        List<String> path = List.of("C:\\Users\\Jörg Müller");
        String rewritten = new ConfigurationLine("", "", "dir", path).toRedisConf();
        assertThat(ConfigurationLine.ofText("", rewritten).values()).isEqualTo(path);
    }

    @Test
    void otherDirectivesKeepTheirEscapes() {
        assertThat(ConfigurationLine.ofText("", "requirepass \"C:\\temp\"").values()).containsExactly("C:\temp");
    }

    @Test
    void yamlRefusesBothValidAndInvalidEscapes() {
        assertThat(YamlConfiguration.lines(YAML, "dir: \"C:\\temp\"").getFirst().fault()).contains(QuotedPaths.ADVICE);
        assertThatThrownBy(() -> YamlConfiguration.lines(YAML, "port: 1\ndir: \"C:\\Users\\ann\""))
                .hasMessageContaining("at line 2").hasMessageContaining(QuotedPaths.ADVICE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"dir: \"D:\\\"", "dir: \"C:\\temp\\\"\nport: 1\n", "dir: \"D:\\\"\nlogfile: \"a.log\"\n"})
    void yamlNamesTheLineOfAPathThatEndsInABackslash(String text) {
        assertThatThrownBy(() -> YamlConfiguration.lines(YAML, text))
                .hasMessageContaining("at line 1").hasMessageContaining(QuotedPaths.ADVICE);
    }

    @Test
    void aPathInAYamlCommentIsNotBlamed() {
        assertThatThrownBy(() -> YamlConfiguration.lines(YAML, "# logfile: \"C:\\a.log\"\nport: [1"))
                .hasMessageContaining("at line 2").hasMessageNotContaining(QuotedPaths.ADVICE);
    }
}
