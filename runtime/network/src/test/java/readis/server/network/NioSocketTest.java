package readis.server.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The TCP options of a socket.
class NioSocketTest {

    private SocketChannel channel;
    private NioSocket socket;

    @BeforeEach
    void open() throws IOException {
        channel = SocketChannel.open();
        socket = new NioSocket(new NioTransport(), channel, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    @AfterEach
    void close() {
        socket.close();
    }

    @Test
    void smallWritesAreDelayedOnlyOnRequest() throws IOException {
        assertThat(channel.getOption(StandardSocketOptions.TCP_NODELAY)).isTrue();

        socket.delaySmallWrites();

        assertThat(channel.getOption(StandardSocketOptions.TCP_NODELAY)).isFalse();
    }

    @Test
    void keepaliveSendsThreeProbesUnlessItIsZero() throws IOException {
        socket.keepAlive(0);
        assertThat(channel.getOption(StandardSocketOptions.SO_KEEPALIVE)).isFalse();

        socket.keepAlive(60);

        assertThat(channel.getOption(StandardSocketOptions.SO_KEEPALIVE)).isTrue();
        assertThat(channel.getOption(ExtendedSocketOptions.TCP_KEEPIDLE)).isEqualTo(60);
        assertThat(channel.getOption(ExtendedSocketOptions.TCP_KEEPINTERVAL)).isEqualTo(20);
        assertThat(channel.getOption(ExtendedSocketOptions.TCP_KEEPCOUNT)).isEqualTo(3);
    }
}
