package readis.server.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.lifecycle.BeforeTry;
import readis.laws.Law;
import readis.protocol.Request;
import readis.protocol.Wire;

/// Links between servers: both ends are real [ServerConnection]s, on one in-memory host.
class ServerConnectionProperties {

    private static final int PORT = 16_379;

    enum Step { SEND_REQUEST, SEND_BYTES, RECEIVE, PAUSE, RESUME, ROUND }

    /// Records the events of one end.
    private static final class Events implements ServerConnection.Listener {
        private final StringBuilder received = new StringBuilder();
        private final List<String> lifecycle = new ArrayList<>();
        private int written;

        @Override
        public void connected(String localAddress) {
            lifecycle.add("connected from " + localAddress);
        }

        @Override
        public void received(ByteBuffer bytes) {
            received.append(StandardCharsets.ISO_8859_1.decode(bytes));
        }

        @Override
        public void written(int count) {
            written += count;
        }

        @Override
        public void lost(String reason) {
            lifecycle.add("lost: " + reason);
        }
    }

    private LoopbackHost server;
    private PeerNetwork peers;
    private Events near;
    private Events far;
    private List<TransportSocket> accepted;

    @BeforeTry
    void listen() throws IOException {
        server = new LoopbackHost();
        peers = new PeerNetwork(server.loop, server.settings, server.encryption);
        near = new Events();
        far = new Events();
        accepted = new ArrayList<>();
        peers.acceptBus(peers.listen(PORT), accepted::add);
    }

    @Property(tries = 100)
    @Law("SRV-42")
    void aLinkDeliversEveryByteInOrderAndNoneWhilePaused(@ForAll @Size(max = 20) List<Step> steps,
            @ForAll @IntRange(min = 1, max = 20) int window) throws IOException {
        InetAddress ip = InetAddress.ofLiteral(LoopbackHost.IP);
        server.network.link(ip, ip).window(window);
        ServerConnection link = peers.connect(LoopbackHost.IP, PORT, near);
        link.send(Wire.bytes("before it is established;"));
        server.round();
        ServerConnection peer = peers.adopt(accepted.getFirst(), far);
        StringBuilder sent = new StringBuilder("before it is established;");
        StringBuilder sentByPeer = new StringBuilder();
        boolean isPaused = false;
        for (Step step : steps) {
            int receivedBefore = near.received.length();
            switch (step) {
                case SEND_REQUEST -> {
                    link.send(Request.of("PING"));
                    sent.append("*1\r\n$4\r\nPING\r\n");
                }
                case SEND_BYTES -> link.send(nextBytes(sent));
                case RECEIVE -> peer.send(nextBytes(sentByPeer));
                case PAUSE -> link.pause();
                case RESUME -> link.readOn();
                case ROUND -> server.round();
            }
            isPaused = step == Step.PAUSE || isPaused && step != Step.RESUME;
            assertThat(isPaused && near.received.length() > receivedBefore).as("received while paused").isFalse();
            assertThat(link.waiting()).isEqualTo(sent.length() - near.written);
        }
        server.settle();
        assertThat(far.received).hasToString(sent.toString());
        link.readOn();
        server.settle();
        assertThat(near.received).hasToString(sentByPeer.toString());

        peer.disconnect();
        server.settle();
        link.lose("a second time");
        assertThat(near.lifecycle).containsExactly("connected from 127.0.0.1", "lost: closed by the peer");
        assertThat(far.lifecycle).isEmpty();
        assertThat(server.host.openSockets()).isEmpty();
    }

    @Property
    @Law("SRV-42")
    void onlyAFailedKeepaliveLetsAPausedLinkReadOn(@ForAll @IntRange(max = 3) int keepalives, @ForAll boolean sendsMore)
            throws IOException {
        ServerConnection link = peers.connect(LoopbackHost.IP, PORT, near);
        server.settle();
        ServerConnection peer = peers.adopt(accepted.getFirst(), far);
        link.pause();
        peer.send(Wire.bytes("last words"));
        server.settle();
        peer.disconnect();
        for (int i = 0; i < keepalives; i++) {
            link.sendKeepalive(Wire.bytes("\n"));
            server.settle();
        }
        if (sendsMore) {
            link.send(Request.of("PING"));
            server.settle();
        }
        assertThat(near.lifecycle).as("the events while paused").hasSize(sendsMore ? 2 : 1);
        link.readOn();
        server.settle();
        assertThat(near.received).hasToString(sendsMore ? "" : "last words");
        assertThat(near.lifecycle).as("the events").hasSize(2).last().asString().startsWith("lost: ");
    }

    /// Appends bytes that differ from all earlier ones to `stream`, and returns them.
    private static byte[] nextBytes(StringBuilder stream) {
        String text = "at " + stream.length() + ";";
        stream.append(text);
        return Wire.bytes(text);
    }

    @Example
    void aRoundReadsAMegabyteOfALink() throws IOException {
        InetAddress ip = InetAddress.ofLiteral(LoopbackHost.IP);
        server.network.link(ip, ip).window(2 << 20);
        peers.connect(LoopbackHost.IP, PORT, near).send(new byte[2 << 20]);
        server.round();
        peers.adopt(accepted.getFirst(), far);
        server.round();
        assertThat(far.received.length()).isEqualTo(1 << 20);
    }

    @Example
    void aRefusedConnectionIsLost() throws IOException {
        peers.connect(LoopbackHost.IP, PORT + 1, near);
        server.settle();
        assertThat(near.lifecycle).containsExactly("lost: Connection refused");
    }

    @Example
    void aBadAddressEndsOnlyTheAttempt() {
        assertThatThrownBy(() -> peers.connect(LoopbackHost.IP, -1, near)).hasMessage("Invalid port -1");
        assertThatThrownBy(() -> peers.connect(LoopbackHost.IP, 65_536, near)).hasMessage("Invalid port 65536");
        assertThatThrownBy(() -> peers.connectBus("unknown.test", PORT, near)).isInstanceOf(UnknownHostException.class);
        assertThat(peers.resolve("unknown.test")).isEmpty();
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    void linksAreKeptAliveAndIgnoreAnUnusableSourceAddress(@ForAll boolean isUsable) throws IOException {
        server.set("tcp-keepalive", "7");
        server.set("bind-source-addr", isUsable ? LoopbackHost.IP : "192.0.2.1");
        server.network.name("peer.test", LoopbackHost.IP);
        ServerConnection link = peers.connect("peer.test", PORT, near);
        server.settle();
        ServerConnection peer = peers.adopt(accepted.getFirst(), far);

        assertThat(peer.remoteAddress()).isEqualTo(link.localAddress());
        assertThat(peers.resolve("peer.test")).contains(InetAddress.ofLiteral(link.remoteIp()));
        assertThat(server.host.openSockets()).map(InMemorySocket::keepAliveSeconds).containsExactly(7, 7);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    void eachKindOfLinkHasItsOwnTlsSetting(@ForAll boolean replication, @ForAll boolean cluster) throws IOException {
        server.set("tls-replication", replication ? "yes" : "no");
        server.set("tls-cluster", cluster ? "yes" : "no");

        peers.connect(LoopbackHost.IP, PORT + 1, near);
        assertThat(server.encryption.takeCalls()).isEqualTo(replication ? List.of("connect") : List.of());
        peers.connectBlocking(LoopbackHost.IP, PORT + 1);
        assertThat(server.encryption.takeCalls()).isEqualTo(cluster ? List.of("connect") : List.of());
        peers.connectBus(LoopbackHost.IP, PORT, near);
        server.settle();
        assertThat(server.encryption.takeCalls()).isEqualTo(cluster ? List.of("connect", "acceptNode") : List.of());
        assertThat(accepted).hasSize(1);
    }
}
