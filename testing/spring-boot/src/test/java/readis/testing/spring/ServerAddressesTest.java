package readis.testing.spring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.testing.TestRedis;

@Tag("ci")
class ServerAddressesTest {

    @ParameterizedTest
    @CsvSource({"127.0.0.1, LOCALHOST, true", "127.0.0.1, 0.0.0.0, true", "127.0.0.1, 127.0.0.2, false",
        "127.0.0.1, [::1], false", "127.0.0.1 -::1, [::1], true"})
    void aHostLeadsToTheServerIfThatListensOnIt(String bind, String host, boolean leads) {
        try (TestRedis redis = TestRedis.builder().config("bind " + bind).start()) {
            assertThat(ServerAddresses.leadsTo(host + ":" + redis.port(), redis)).isEqualTo(leads);
            assertThat(ServerAddresses.leadsTo(host + ":1" + redis.port(), redis)).isFalse();
        }
    }
}
