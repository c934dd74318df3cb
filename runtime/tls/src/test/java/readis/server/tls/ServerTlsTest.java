package readis.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.server.config.ConfigurationException;
import readis.server.network.TransportSocket;
import readis.server.network.TransportSocket.Interest;
import readis.server.process.Log;

class ServerTlsTest {

    @Test
    void usage() throws IOException {
        TlsHost host = new TlsHost();
        host.connect().write(bytes("AUTH a-secret"));

        ByteBuffer received = ByteBuffer.allocate(100);
        host.accepted.getLast().read(received);

        assertThat(received.flip()).isEqualTo(bytes("AUTH a-secret"));
        assertThat(host.network.trace()).isNotEmpty().noneMatch(segment -> segment.contains("a-secret"));
    }

    /// Plain text, a record that is too long, a malformed ClientHello, and a cancelled handshake.
    @ParameterizedTest
    @ValueSource(strings = {"PING\r\n", "*1\r\n$4\r\nPING\r\n", "\26\3\3\377\377", "\26\3\3\0\5\1\0\0\1\0",
        "\25\3\3\0\2\1\132\25\3\3\0\2\1\0"})
    void otherBytesEndOnlyTheirConnection(String text) throws IOException {
        TlsHost host = new TlsHost();
        TransportSocket socket = host.connectPlain();
        socket.write(bytes(text));
        host.rounds(3);

        assertThat(isClosedByPeer(socket)).isTrue();
        assertThat(host.accepted).isEmpty();
        host.connect();
        assertThat(host.accepted).hasSize(1);
    }

    @Test
    void aCorruptRecordFailsAfterTheInputBeforeIt() throws IOException {
        TlsHost host = new TlsHost();
        TransportSocket plain = host.connectPlain();
        host.encrypt(plain).write(bytes("PING"));
        plain.write(bytes("\27\3\3\0\40" + "x".repeat(32)));

        assertThat(host.accepted.getLast().read(ByteBuffer.allocate(100))).isEqualTo(4);
        assertThatThrownBy(() -> host.accepted.getLast().read(ByteBuffer.allocate(100))).isInstanceOf(SSLException.class);
    }

    /// OpenSSL does not encrypt this alert, although TLS 1.3 requires it.
    @Test
    void theLogSaysWhyThePeerRefusedTheCertificate() throws IOException {
        TlsHost host = new TlsHost();
        TransportSocket plain = host.connectPlain();
        host.tls.connect(plain).finishConnect();
        plain.write(bytes("\25\3\3\0\2\2\60"));
        List<String> lines = new ArrayList<>();
        Log.capture((_, values) -> lines.add(Arrays.toString(values)),
                () -> assertThatCode(() -> host.rounds(3)).doesNotThrowAnyException());

        assertThat(lines).singleElement().asString().contains("unknown_ca");
    }

    @Test
    void aStalledHandshakeEndsAfterTenSeconds() throws IOException {
        TlsHost host = new TlsHost("--hz", "1");
        TransportSocket stalled = host.connectPlain();
        stalled.write(bytes("\26\3\3"));
        TransportSocket established = host.connect();

        IntStream.range(0, 9).forEach(_ -> host.tls.tick());
        assertThat(isClosedByPeer(stalled)).isFalse();
        host.tls.tick();

        assertThat(isClosedByPeer(stalled)).isTrue();
        assertThat(isClosedByPeer(established)).isFalse();
    }

    @Test
    void aClientMayPostponeItsHandshake() throws IOException {
        TlsHost host = new TlsHost("--hz", "1");
        TransportSocket silent = host.connectPlain();
        host.rounds(3);
        IntStream.range(0, 100).forEach(_ -> host.tls.tick());

        host.encrypt(silent);

        assertThat(host.accepted).hasSize(1);
    }

    @Test
    void silentConnectionsYieldToClientsOfOtherPorts() throws IOException {
        TlsHost host = new TlsHost("--maxclients", "10");
        TransportSocket oldest = host.connectPlain();
        for (int i = 1; i < 10; i++) {
            host.connectPlain();
        }
        host.rounds(3);
        assertThat(isClosedByPeer(oldest)).isFalse();

        host.clients = 1;
        host.tls.tick();

        assertThat(isClosedByPeer(oldest)).isTrue();
    }

    @Test
    void stalledHandshakesMakeRoomForNewOnes() throws IOException {
        TlsHost host = new TlsHost("--maxclients", "10");
        List<TransportSocket> stalled = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            stalled.add(host.connectPlain());
        }
        host.connect();

        assertThat(isClosedByPeer(stalled.get(0))).isTrue();
        assertThat(isClosedByPeer(stalled.get(1))).isFalse();
    }

    @Test
    void failuresGiveOneWarningPerTenSeconds() throws IOException {
        assertThat(warnings(150, 100, i -> "bad\nname " + i)).hasSize(2).last().asString().contains("bad?name", "99 more");
    }

    @Test
    void aHealthCheckNeitherFillsTheLogNorHidesOtherFailures() throws IOException {
        assertThat(warnings(150, 5000, _ -> "probe")).hasSize(2);
        assertThat(warnings(4, 5000, i -> i < 3 ? "probe" : "expired")).last().asString().contains("expired");
    }

    /// The warnings for `count` failures that are `millis` apart.
    private static List<String> warnings(int count, long millis, IntFunction<String> reason) throws IOException {
        TransportSocket socket = new TlsHost().connectPlain();
        Handshakes handshakes = new Handshakes(() -> 1);
        List<String> lines = new ArrayList<>();
        Log.capture((_, values) -> lines.add(Arrays.toString(values)), () -> IntStream.range(0, count).forEach(i -> {
            handshakes.logFailure(socket, reason.apply(i));
            handshakes.advance(millis);
        }));
        return lines;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "tls-cert-file    | ''            | No tls-cert-file configured!",
        "tls-key-file     | missing.key   | missing.key: No such file or directory",
        "tls-ca-cert-file | ''            | Either tls-ca-cert-file or tls-ca-cert-dir",
        "tls-ca-cert-dir  | missing       | missing: not a readable directory",
        "tls-ciphers      | AES128-SHA256 | tls-ciphers matches nothing that is enabled in the JDK"})
    void aWrongSettingIsNamedAtStartUp(String name, String value, String message) {
        assertThatThrownBy(() -> new TlsHost("--" + name, value)).isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(message);
    }

    @Test
    void dhParametersAreAcceptedWithALogLine() throws IOException {
        TlsHost host = new TlsHost("--tls-dh-params-file", "redis.dh");
        List<String> lines = new ArrayList<>();
        Log.capture((text, _) -> lines.add(text), host.tls::reload);

        assertThat(lines).singleElement().asString().startsWith("tls-dh-params-file is ignored");
    }

    @Test
    void theSessionCacheHasTheConfiguredLimits() throws IOException {
        SSLContext context = new TlsHost("--tls-session-cache-size", "7", "--tls-session-cache-timeout", "8").tls.current()
                .orElseThrow().serverContext();

        assertThat(context.getServerSessionContext().getSessionCacheSize()).isEqualTo(7);
        assertThat(context.getServerSessionContext().getSessionTimeout()).isEqualTo(8);
    }

    @Test
    void aSocketPassesOnItsAddressesKeepaliveAndHalfClose() throws IOException {
        TlsHost host = new TlsHost("--tcp-keepalive", "7");
        TransportSocket client = host.connect();
        TransportSocket server = host.accepted.getLast();
        assertThat(server.isTls()).isTrue();
        assertThat(List.of(server.localAddress(), client.remoteAddress())).containsOnly(TlsHost.ADDRESS);
        assertThat(host.keepAliveSeconds()).containsExactlyInAnyOrder(0, 7);

        client.shutdownOutput();
        server.write(bytes("bye"));

        assertThat(isClosedByPeer(server)).isTrue();
        assertThat(client.read(ByteBuffer.allocate(100))).isEqualTo(3);
    }

    @Test
    void aBlockingCallerIsWokenByBufferedInput() throws IOException {
        TlsHost host = new TlsHost();
        host.connect().write(bytes("ab"));
        TransportSocket server = host.accepted.getLast();

        server.read(ByteBuffer.allocate(1));
        assertThat(server.await(Interest.READ, 1)).isTrue();

        server.read(ByteBuffer.allocate(100));
        assertThat(server.await(Interest.READ, 1)).isFalse();
    }

    @Test
    void eightHandshakesMayBePendingOnAFullServerAndAFinishedOneIsNot() throws IOException {
        TlsHost host = new TlsHost("--maxclients", "1");
        TransportSocket established = host.connect();
        List<TransportSocket> stalled = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            stalled.add(host.connectPlain());
        }

        host.rounds(3);

        assertThat(isClosedByPeer(stalled.get(0))).isTrue();
        assertThat(isClosedByPeer(stalled.get(1))).isFalse();
        assertThat(isClosedByPeer(established)).isFalse();
    }

    @Test
    void aPeerThatTricklesItsHandshakeGainsNoTime() throws IOException {
        TlsHost host = new TlsHost("--hz", "2");
        TransportSocket slow = host.connectPlain();
        for (String next : List.of("\26", "\3")) {
            assertThat(isClosedByPeer(slow)).isFalse();
            slow.write(bytes(next));
            host.rounds(3);
            IntStream.range(0, 10).forEach(_ -> host.tls.tick());
        }

        assertThat(isClosedByPeer(slow)).isTrue();
    }

    @Test
    void eachWarningCountsTheFailuresSinceTheLastAndQuotesLittle() throws IOException {
        assertThat(warnings(5, 5000, i -> i + "x".repeat(2000))).hasSize(3).last().asString().contains("(and 1 more")
                .hasSizeLessThan(1100);
    }

    private static boolean isClosedByPeer(TransportSocket socket) throws IOException {
        socket.read(ByteBuffer.allocate(100));
        return socket.read(ByteBuffer.allocate(100)) < 0;
    }

    private static ByteBuffer bytes(String text) {
        return StandardCharsets.ISO_8859_1.encode(text);
    }
}
