package readis.server.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.protocol.Bytes;
import readis.protocol.SurrogateEscape;
import readis.protocol.command.Directive;

class ConfigurationLineTest {

    @TempDir
    private Path directory;

    @Test
    void usage() throws IOException {
        Path file = directory.resolve("redis.conf");
        Files.writeString(file, """
                # the door
                port 7000

                requirepass "two words"
                save ""
                """);
        assertThat(ConfigurationLine.ofFile(file)).extracting(ConfigurationLine::name, ConfigurationLine::value)
                .containsExactly(tuple("port", "7000"), tuple("requirepass", "two words"), tuple("save", ""));
    }

    @Test
    void argumentsUpToTheNextDirectiveAreItsValues() {
        assertThat(ConfigurationLine.ofArguments(List.of("--port", "7000", "--save", "3600", "1", "--appendonly", "no")))
                .extracting(ConfigurationLine::name, ConfigurationLine::value)
                .containsExactly(tuple("port", "7000"), tuple("save", "3600 1"), tuple("appendonly", "no"));
    }

    @Test
    void anErrorNamesTheFileAndTheLine() throws IOException {
        Path file = directory.resolve("redis.conf");
        Files.writeString(file, "port 7000\nrequirepass \"open\n");
        assertThatThrownBy(() -> load(file)).isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(file + ", at line 2").hasMessageContaining("Unbalanced quotes");
    }

    @Test
    void otherFilesAreIncludedWhereTheyAreNamed() throws IOException {
        Path parts = Files.createDirectory(directory.resolve("parts"));
        Files.writeString(parts.resolve("b.conf"), "port 2\n");
        Files.writeString(parts.resolve("a.conf"), "port 1\n");
        Files.writeString(parts.resolve("c.txt"), "nonsense\n");
        Path file = Files.writeString(directory.resolve("redis.conf"), """
                include %1$s/*.conf
                port 3
                include %1$s/b.conf
                include %1$s/*.none
                """.formatted(parts));
        assertThat(ConfigurationLine.ofFile(file)).extracting(ConfigurationLine::value).containsExactly("1", "2", "3", "2");
    }

    @Test
    void filesThatIncludeEachOtherOrAreMissingAreRefused() throws IOException {
        Path file = directory.resolve("redis.conf");
        Files.writeString(file, "include " + file + "\n");
        assertThatThrownBy(() -> load(file)).hasMessageContaining(file + ", at line 1")
                .hasMessageContaining("Circular include");
        Files.writeString(file, "include " + directory.resolve("missing.conf") + "\n");
        assertThatThrownBy(() -> load(file)).hasMessageContaining("can't open config file")
                .hasMessageContaining("missing.conf");
    }

    @Test
    void argumentsAreReadAsRedisReadsThem() {
        List<String> arguments = List.of("--port 7000", "--requirepass", "--secret", "--save", "--hz", "20");
        assertThat(ConfigurationLine.ofArguments(arguments))
                .extracting(ConfigurationLine::name, ConfigurationLine::value).containsExactly(tuple("port", "7000"),
                        tuple("requirepass", "--secret"), tuple("save", ""), tuple("hz", "20"));
    }

    /// As Notepad, PowerShell and a Latin-1 editor save it.
    @Test
    void theEncodingIsToldByTheFile() throws IOException {
        Path file = directory.resolve("redis.conf");
        String text = "requirepass gr\u00fcn\r\nport 7000\r\n";
        for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            Files.write(file, ("\ufeff" + text).getBytes(charset));
            assertThat(ConfigurationLine.ofFile(file)).extracting(ConfigurationLine::name, ConfigurationLine::value)
                    .containsExactly(tuple("requirepass", "gr\u00fcn"), tuple("port", "7000"));
        }
        Files.write(file, text.getBytes(ISO_8859_1));
        assertThat(SurrogateEscape.encode(ConfigurationLine.ofFile(file).getFirst().value()))
                .isEqualTo(Bytes.ofLatin1("gr\u00fcn"));
        Files.write(file, text.getBytes(UTF_16LE));
        assertThatThrownBy(() -> ConfigurationLine.ofFile(file)).hasMessageContaining("Save the file as UTF-8");
    }

    @Test
    void aWordBeforeTheFirstDirectiveIsRefused() {
        assertThatThrownBy(() -> ConfigurationLine.ofArguments(List.of("7000")))
                .hasMessage("unknown argument '7000': expected --directive value");
    }

    @Test
    void yamlSaysTheSame() throws IOException {
        Path file = Files.writeString(directory.resolve("readis.yaml"), """
                # the door
                port: 7000
                bind: [127.0.0.1, "::1"]
                protected-mode: no
                requirepass: "two words"
                """);
        assertThat(ConfigurationLine.ofFile(file)).extracting(ConfigurationLine::name, ConfigurationLine::values)
                .containsExactly(tuple("port", List.of("7000")), tuple("bind", List.of("127.0.0.1", "::1")),
                        tuple("protected-mode", List.of("no")), tuple("requirepass", List.of("two words")));
    }

    @Test
    void brokenOrNestedYamlIsNamedWithItsLine() throws IOException {
        Path broken = Files.writeString(directory.resolve("broken.yml"), "port: 7000\nbind: [a\n");
        assertThatThrownBy(() -> ConfigurationLine.ofFile(broken)).hasMessageContaining(broken + ", at line 2");
        Path nested = Files.writeString(directory.resolve("nested.yml"), "port: 7000\ntls:\n  port: 1\n");
        assertThatThrownBy(() -> load(nested)).hasMessageContaining(nested + ", at line 3")
                .hasMessageContaining("Write tls.port at the top level");
    }

    private static void load(Path file) {
        new Configuration(List.of(Directive.integer("port", 6379, 0, 65535))).load(ConfigurationLine.ofFile(file));
    }

    private static org.assertj.core.groups.Tuple tuple(Object... values) {
        return org.assertj.core.groups.Tuple.tuple(values);
    }
}
