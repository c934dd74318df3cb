package readis.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerArgumentsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --requirepass -vX3k9                         | ''     | []               | [requirepass -vX3k9]
            --requirepass -v --masterauth --help         | ''     | []               | [requirepass -v, masterauth --help]
            --requirepass --check-config                 | ''     | []               | [requirepass --check-config]
            --requirepass -- --masterauth -              | ''     | []               | [requirepass --, masterauth -]
            --bind 127.0.0.1 -::1 --save                 | ''     | []               | [bind 127.0.0.1 -::1, save ""]
            -v                                           | ''     | [VERSION]        | []
            --port 1 --help                              | ''     | [HELP]           | [port 1]
            --check-config a.conf                        | a.conf | [CHECK_CONFIG]   | []
            - --port 1                                   | ''     | [STANDARD_INPUT] | [hz 5, port 1]
            a.conf --port 1 -                            | a.conf | [STANDARD_INPUT] | [hz 5, port 1]
            --sentinel a.conf                            | a.conf | [SENTINEL]       | []
            a.conf --sentinel --port 1                   | a.conf | [SENTINEL]       | [port 1]
            a.conf --sentinel monitor m h 1 2 --sentinel | a.conf | [SENTINEL]       | [sentinel monitor m h 1 2]
            """)
    void usage(String commandLine, String file, String flags, String settings) {
        ServerArguments arguments = new ServerArguments(List.of(commandLine.split(" ")));
        InputStream input = new ByteArrayInputStream("hz 5\n".getBytes(StandardCharsets.UTF_8));
        assertThat(arguments.file().map(Path::toString).orElse("")).isEqualTo(file);
        assertThat(Stream.of(ServerArguments.Flag.values()).filter(arguments::has).toList()).hasToString(flags);
        assertThat(arguments.overrides(input).stream().map(ConfigurationLine::toRedisConf).toList()).hasToString(settings);
    }

    @ParameterizedTest
    @ValueSource(strings = {"b.conf", "-p", "-vX3k9", "-- "})
    void aStrayWordIsRefused(String word) {
        assertThatThrownBy(() -> new ServerArguments(List.of("a.conf", word))).isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("'" + word + "'");
    }

    @ParameterizedTest
    @CsvSource({"--daemonize YES, true", "--daemonize yes --daemonize no, false", "--appendonly yes, false"})
    void theLastDaemonizeOfTheCommandLineCounts(String commandLine, boolean daemonizes) {
        assertThat(new ServerArguments(List.of(commandLine.split(" ", -1))).daemonizes()).isEqualTo(daemonizes);
    }
}
