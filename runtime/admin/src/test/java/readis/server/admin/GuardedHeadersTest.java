package readis.server.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.Headers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.server.config.AdminSettings;
import readis.server.config.ServerSettings;

/// The headers that [AccessGuard] accepts under settings other than the defaults.
class GuardedHeadersTest {

    private static final String TOKEN = "0123456789abcdef";

    private final AdminSettings settings = ServerSettings.defaults().admin();
    private final Headers headers = new Headers();

    @ParameterizedTest
    @CsvSource({"127.0.0.2, 127.0.0.2:80, true", "127.0.0.2, 127.0.0.3:80, false", "0::1, [0::1]:80, true",
            "Cache.test, cache.TEST, true"})
    void withoutATokenTheBoundAddressIsAnAllowedHost(String bind, String host, boolean isAllowed) {
        settings.bind().set(bind);
        headers.set("Host", host);

        assertThat(catchThrowable(() -> new AccessGuard(settings).check(headers)) == null).isEqualTo(isAllowed);
    }

    @ParameterizedTest
    @CsvSource({"https://cache.test, true", "https://other.test, false"})
    void aTokenAllowsAnyHostButNoOtherOrigin(String origin, boolean isAllowed) {
        settings.token().set(TOKEN);
        headers.set("Host", "cache.test");
        headers.set("Origin", origin);
        headers.set("Authorization", "bearer  " + TOKEN);

        assertThat(catchThrowable(() -> new AccessGuard(settings).check(headers)) == null).isEqualTo(isAllowed);
    }

    @Test
    void aCommandNeedsTheTokenToo() {
        settings.token().set(TOKEN);
        headers.set("Content-Type", "Application/JSON ; charset=utf-8");
        assertThatThrownBy(() -> new AccessGuard(settings).checkPost(headers)).hasMessageContaining("admin-token");

        headers.set("Authorization", "Bearer " + TOKEN);
        assertThatCode(() -> new AccessGuard(settings).checkPost(headers)).doesNotThrowAnyException();
    }
}
