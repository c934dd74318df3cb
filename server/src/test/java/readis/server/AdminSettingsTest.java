package readis.server;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.seed.Seed;
import readis.server.config.ConfigurationLine;
import readis.storage.HandClock;

/// Settings that would expose the admin pages are rejected with instructions.
class AdminSettingsTest {

    @Test
    void usage() {
        assertThatCode(() -> check("--admin-port 8080")).doesNotThrowAnyException();
        assertThatCode(() -> check("--admin-port 8080 --admin-bind * --admin-token 0123456789abcdef"))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "--admin-port 8080 --admin-bind 0.0.0.0       | Set admin-token",
        "--admin-port 8080 --admin-bind *             | Set admin-token",
        "--admin-port 8080 --admin-bind * --requirepass secret | exposes the admin pages",
        "--admin-port 8080 --admin-token short        | openssl rand -hex 16",
    })
    void anOpenDoorIsRefused(String arguments, String reason) {
        assertThatThrownBy(() -> check(arguments)).hasMessageContaining(reason);
    }

    private static void check(String arguments) {
        Server server = new Server(new HandClock(), Seed.random());
        server.configuration().load(ConfigurationLine.ofArguments(List.of(arguments.split(" "))));
        server.security().start();
        server.settings().admin().check(server.security());
    }
}
