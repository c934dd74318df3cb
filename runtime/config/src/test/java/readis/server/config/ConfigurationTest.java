package readis.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import readis.protocol.command.Directive;

class ConfigurationTest {

    private final Directive<Long> port = Directive.integer("port", 6379, 0, 65535);
    private final Directive<String> password = Directive.text("requirepass", "");
    private final Configuration configuration = new Configuration(List.of(port, password, Directive.only("tls-port", "0")));

    @Test
    void usage() {
        load("--port", "7000", "--REQUIREPASS", "s3cret");
        assertThat(port.value()).isEqualTo(7000);
        assertThat(password.value()).isEqualTo("s3cret");
    }

    @Test
    void allThatIsWrongIsToldAtOnceWithWhatToDo() {
        assertThatThrownBy(() -> load("--port", "x", "--prot", "1", "--port", "1", "2", "--tls-session-cache-timeout", "1",
                "--hello.size", "1", "--unheard-of", "1", "--tls-port", "1"))
                .hasMessageContainingAll("argument couldn't be parsed into an integer", "Did you mean 'port'?",
                        "put a value with blanks into quotes", "it belongs to TLS. Remove the line, or state Redis's "
                        + "default: tls-session-cache-timeout 300",
                        "No loaded module defines it", "Redis 7.2 does not have it either. If it holds a credential",
                        "The only supported value is 0");
    }

    @Test
    void whatAsksForNothingIsTaken() {
        load("--tls-session-caching", "YES", "--tls-session-cache-size", "20kb", "--tls-cert-file", "",
                "--lua-replicate-commands", "yes", "--list-max-ziplist-entries", "512");
        assertThatThrownBy(() -> load("--tls-session-cache-size", "2kb"))
                .hasMessageContaining("tls-session-cache-size 20480");
        assertThatThrownBy(() -> load("--tls-cert-file", "x")).hasMessageContaining("tls-cert-file \"\"");
    }

    private void load(String... arguments) {
        configuration.load(ConfigurationLine.ofArguments(List.of(arguments)));
    }
}
