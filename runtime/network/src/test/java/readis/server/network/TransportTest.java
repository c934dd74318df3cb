package readis.server.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static readis.build.Await.await;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import readis.server.network.TransportSocket.Interest;

/// The contract of [Transport], which real sockets and the network in memory must both meet.
class TransportTest {

    private static final long TIMEOUT_MS = 30_000;

    private record Pair(TransportSocket client, TransportSocket server) implements AutoCloseable {
        @Override
        public void close() {
            client.close();
            server.close();
        }
    }

    static Stream<Transport> transports() {
        return Stream.of(new NioTransport(), new InMemoryNetwork(() -> { }).host("127.0.0.1"));
    }

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port);
    }

    private static Pair connect(Transport transport) throws IOException {
        List<TransportSocket> accepted = new ArrayList<>();
        try (Transport.Acceptor acceptor = transport.listen(loopback(0), 1)) {
            acceptor.accept(accepted::add);
            TransportSocket client = transport.connect(loopback(acceptor.port()), Optional.empty());
            await(() -> {
                transport.poll(0).forEach(Runnable::run);
                return client.finishConnect() && !accepted.isEmpty();
            });
            return new Pair(client, accepted.getFirst());
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void gatheredChunksArriveInOrderBeforeEndOfStream(Transport transport) throws IOException {
        try (Pair pair = connect(transport)) {
            assertThat(pair.server().remoteAddress()).isEqualTo(pair.client().localAddress());
            assertThat(pair.server().await(Interest.READ, 1)).isFalse();
            pair.client().write(new ByteBuffer[] {ByteBuffer.wrap(new byte[] {1, 2}), ByteBuffer.wrap(new byte[] {3})});
            pair.client().shutdownOutput();
            ByteBuffer input = ByteBuffer.allocate(4);
            await(() -> pair.server().read(input) < 0);
            assertThat(input.array()).containsExactly(1, 2, 3, 0);
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void readinessIsReportedWhileWatchedAndNotAfterClose(Transport transport) throws IOException {
        try (Pair pair = connect(transport)) {
            List<Boolean> calls = new ArrayList<>();
            pair.server().register(Interest.READ, calls::add);
            pair.client().write(ByteBuffer.allocate(1));
            transport.poll(TIMEOUT_MS).forEach(Runnable::run);
            transport.poll(TIMEOUT_MS).forEach(Runnable::run);
            pair.server().watch(Interest.WRITE);
            transport.poll(TIMEOUT_MS).forEach(Runnable::run);
            List<Runnable> stale = transport.poll(TIMEOUT_MS);
            pair.server().close();
            stale.forEach(Runnable::run);
            assertThat(calls).containsExactly(true, true, false);
        }
    }

    /// The second poll stands for kqueue, which reports reading and writing separately within one poll.
    @Test
    void aLaterReportOfTheSameSocketDoesNotHideARead() throws IOException {
        try (Transport transport = new NioTransport(); Pair pair = connect(transport)) {
            List<Boolean> calls = new ArrayList<>();
            pair.server().register(Interest.READ, calls::add);
            pair.client().write(ByteBuffer.allocate(1));
            List<Runnable> events = new ArrayList<>(transport.poll(TIMEOUT_MS));
            pair.server().watch(Interest.WRITE);
            events.addAll(transport.poll(TIMEOUT_MS));
            events.forEach(Runnable::run);
            assertThat(calls).containsExactly(true, false);
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void closingTheTransportClosesItsSockets(Transport transport) throws IOException {
        try (Pair pair = connect(transport)) {
            pair.server().register(Interest.READ, _ -> { });
            pair.server().keepAlive(Integer.MAX_VALUE);
            assertThat(pair.server().isOpen()).as("open after a keepalive time that Linux rejects").isTrue();
            transport.close();
            assertThat(pair.server().isOpen()).isFalse();
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void anAddressIsFreeAsSoonAsItsAcceptorIsClosed(Transport transport) throws IOException {
        Transport.Acceptor first = transport.listen(loopback(0), 1);
        first.accept(TransportSocket::close);
        assertThat(transport.poll(0)).isEmpty();
        assertThatThrownBy(() -> transport.listen(loopback(first.port()), 1)).isInstanceOf(BindException.class);
        first.close();
        transport.listen(loopback(first.port()), 1).close();
    }

    @ParameterizedTest
    @MethodSource("transports")
    void badAddressesAreCheckedExceptions(Transport transport) throws IOException {
        assertThatThrownBy(() -> transport.resolve("")).isInstanceOf(UnknownHostException.class);
        try (Transport.Acceptor acceptor = transport.listen(loopback(0), 1)) {
            assertThatThrownBy(() -> transport.connect(loopback(acceptor.port()), AddressText.literal("::1")))
                    .isInstanceOf(Transport.UnsupportedFamilyException.class);
        }
    }

    /// As the TLS port does when it is full, the handler closes a registered socket for each one that it gets.
    @Test
    void closedSocketsDoNotPileUpInARound() throws IOException {
        List<TransportSocket> accepted = new ArrayList<>();
        try (Transport transport = new NioTransport(); Transport.Acceptor acceptor = transport.listen(loopback(0), 10)) {
            acceptor.accept(socket -> {
                assertThatNoException().isThrownBy(() -> socket.register(Interest.READ, _ -> { }));
                socket.close();
                accepted.add(socket);
            });
            for (int i = 0; i < 5; i++) {
                new Socket(loopback(0).getAddress(), acceptor.port()).close();
            }
            await(() -> {
                int before = accepted.size();
                transport.poll(0).forEach(Runnable::run);
                assertThat(accepted.size() - before).isLessThanOrEqualTo(1);
                return accepted.size() == 5;
            });
        }
    }
}
