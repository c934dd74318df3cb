package readis.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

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

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "--port 0 --tls-port 6380                                 | true",
        "--port 0 --unixsocket r.sock                             | true",
        "--port 0 --tls-port 6380 --admin-token 0123456789abcdef  | false",
        "--port 0 --tls-port 6380 --tls-auth-clients optional     | false",
        "--tls-port 6380 --unixsocket r.sock                      | false",
        "--port 0                                                 | false",
    })
    void thePagesNeedATokenIfEveryClientNeedsACertificateOrTheSocket(String arguments, boolean isLocked) {
        Server server = configured("--admin-port 8080 " + arguments);

        Throwable refusal = catchThrowable(() -> server.settings().admin().checkUser(server.security()));

        assertThat(refusal != null && refusal.getMessage().contains("Set admin-token")).isEqualTo(isLocked);
    }

    private static void check(String arguments) {
        Server server = configured(arguments);
        server.settings().admin().check(server.security());
    }

    private static Server configured(String arguments) {
        Server server = new Server(new HandClock(), Seed.random());
        server.configuration().load(ConfigurationLine.ofArguments(List.of(arguments.split(" "))));
        server.security().start();
        return server;
    }
}
