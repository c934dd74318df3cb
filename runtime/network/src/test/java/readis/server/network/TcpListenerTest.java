package readis.server.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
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

    @Test
    void theIpv6WildcardAlsoServesIpv4AndAllAddressesShareAFreePort() throws IOException {
        Transport dualStack = mock(Transport.class);
        List<String> bound = new ArrayList<>();
        when(dualStack.resolve(any())).then(call -> InetAddress.ofLiteral(call.getArgument(0)));
        when(dualStack.listen(any(), anyInt())).then(call -> {
            bound.add(AddressText.of(call.getArgument(0, InetSocketAddress.class)));
            return host.listen(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 1);
        });

        TcpListener listener = TcpListener.open(dualStack, "* -::* 192.0.2.1", 0, 1);

        assertThat(bound).containsExactly("[::]:0", "192.0.2.1:" + listener.sockets().getFirst().port());
    }
}
