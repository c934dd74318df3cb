package readis.server.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import readis.server.network.TransportSocket.Interest;

/// The faults that a test can give a link, and what it can observe.
class InMemoryNetworkTest {

    private static final InetAddress CLIENT = InetAddress.ofLiteral("192.0.2.1");
    private static final InetSocketAddress SERVER = new InetSocketAddress(InetAddress.ofLiteral("192.0.2.2"), 7);

    private final InMemoryNetwork network = new InMemoryNetwork(this::tick);
    private final InMemoryNetwork.Host clientHost = network.host("192.0.2.1");
    private final InMemoryNetwork.Host serverHost = network.host("192.0.2.2");
    private final InMemoryLink link = network.link(CLIENT, SERVER.getAddress());
    private TransportSocket client;
    private TransportSocket server;

    @BeforeEach
    void connect() throws IOException {
        serverHost.listen(SERVER, 1).accept(accepted -> server = accepted);
        client = clientHost.connect(SERVER, Optional.empty());
        serverHost.poll(0).forEach(Runnable::run);
    }

    @Test
    void writesQueueOnASlowLinkAndThenTakeItsDelay() throws IOException {
        link.throttle(2);
        link.delay(5);
        write("abcd");
        write("ef");

        assertThat(server.await(Interest.READ, 6)).as("readable after 6 ms").isFalse();
        tick();
        assertThat(read()).isEqualTo("abcd");
        tick();
        assertThat(read()).isEqualTo("ef");
    }

    @Test
    void aCutHoldsBackBytesTheEndOfTheStreamAndNewConnections() throws IOException {
        link.cut();
        write("ab");
        assertThat(read()).isEmpty();
        TransportSocket second = clientHost.connect(SERVER, Optional.empty());
        assertThat(second.finishConnect()).isFalse();

        network.heal();
        assertThat(read()).isEqualTo("ab");
        assertThat(second.finishConnect()).isTrue();

        link.cut();
        client.close();
        assertThat(read()).isEmpty();
        assertThat(server.write(ByteBuffer.allocate(1))).as("bytes written before the end is known").isOne();

        network.heal();
        assertThat(read()).isEqualTo("(end)");
        assertThatThrownBy(() -> server.write(ByteBuffer.allocate(1))).hasMessage("Broken pipe");
    }

    @Test
    void aResetEndsOneConnectionAfterExactlyThatManyBytes() throws IOException {
        link.resetAfter(3);
        assertThat(List.of(write("ab"), write("cd"))).containsExactly(2, 1);

        assertThat(List.of(read(), read())).containsExactly("abc", "(end)");
        assertThat(client.read(ByteBuffer.allocate(1))).isNegative();
        assertThatThrownBy(() -> write("e")).hasMessage("Broken pipe");
        assertThatThrownBy(() -> server.write(ByteBuffer.allocate(1))).hasMessage("Broken pipe");

        client = clientHost.connect(SERVER, Optional.empty());
        assertThat(write("abcd")).isEqualTo(4);
    }

    @Test
    void healingRemovesEveryFault() throws IOException {
        link.throttle(1);
        link.delay(5);
        clientHost.connect(SERVER, Optional.empty()).write(ByteBuffer.allocate(100));
        link.resetAfter(1);

        link.heal();
        write("abc");

        assertThat(read()).isEqualTo("abc");
    }

    @Test
    void aSegmentIsAnnouncedWhenSentAndTracedWhenRead() throws IOException {
        List<String> sent = new ArrayList<>();
        network.onSend(segment -> sent.add(segment.text()));

        write("ab");
        assertThat(sent).containsExactly("ab");
        assertThat(network.trace()).isEmpty();

        assertThat(read()).isEqualTo("ab");
        assertThat(network.trace()).containsExactly(client.localAddress() + " > " + SERVER + " ab");
    }

    @Test
    void aRemovedNameAndAClosedHostAreUnreachable() throws IOException {
        network.name("server.test", "192.0.2.2");
        network.removeName("server.test");
        serverHost.close();

        assertThatThrownBy(() -> clientHost.resolve("server.test")).isInstanceOf(UnknownHostException.class);
        assertThatThrownBy(clientHost.connect(SERVER, Optional.empty())::finishConnect).isInstanceOf(ConnectException.class);
        assertThatThrownBy(() -> serverHost.listen(SERVER, 1)).hasMessage("The process has ended");
    }

    private void tick() {
        network.tick();
    }

    private int write(String text) throws IOException {
        return client.write(StandardCharsets.US_ASCII.encode(text));
    }

    private String read() throws IOException {
        ByteBuffer input = ByteBuffer.allocate(10);
        return server.read(input) < 0 ? "(end)" : StandardCharsets.US_ASCII.decode(input.flip()).toString();
    }
}
