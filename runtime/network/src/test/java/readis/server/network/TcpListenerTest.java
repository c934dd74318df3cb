package readis.server.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `bind` on a host without IPv6.
class TcpListenerTest {

    private final Transport host = new InMemoryNetwork(() -> { }).host("127.0.0.1");

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1 -::1", "::1 127.0.0.1", "* -::*", "-192.0.2.1 127.0.0.1"})
    void unsupportedAndOptionalAddressesAreSkipped(String bind) throws IOException {
        assertThat(TcpListener.open(host, bind, 6379, 1).sockets()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1 192.0.2.1", "127.0.0.1 typo.test", "127.0.0.1 -127.0.0.1"})
    void aFailureReleasesTheOtherAddresses(String bind) throws IOException {
        assertThatThrownBy(() -> TcpListener.open(host, bind, 6379, 1)).isInstanceOf(IOException.class);
        assertThat(TcpListener.open(host, "127.0.0.1", 6379, 1).sockets()).hasSize(1);
    }
}
