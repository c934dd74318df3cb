package readis.server.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.server.SteppedServer;
import readis.server.client.TestClient;

/// The listening sockets under CONFIG SET of `port`, `tls-port` and `bind`.
class ListeningSocketsProperties {

    /// Another process listens here.
    private static final int TAKEN = 7003;
    private static final List<Integer> PORTS = List.of(7001, 7002);

    private final RecordingEncryption encryption = new RecordingEncryption();

    record Change(String setting, String value) {
    }

    @Property(tries = 100)
    @Law("SRV-12")
    void theServerListensWhereItsSettingsSay(@ForAll("changes") List<List<Change>> commands) throws IOException {
        SteppedServer server = new SteppedServer();
        server.host.listen(new InetSocketAddress(InetAddress.ofLiteral(SteppedServer.IP), TAKEN), 1);
        server.configure("port 7001", "bind 127.0.0.1");
        ListeningSockets sockets = listen(server);
        TransportSocket early = dial(server, 7001);
        Map<String, String> model = new HashMap<>(Map.of("port", "7001", "tls-port", "0", "bind", "127.0.0.1"));
        TestClient admin = server.connect();
        for (List<Change> changes : commands) {
            Map<String, String> wanted = new HashMap<>(model);
            changes.forEach(change -> wanted.put(change.setting(), change.value()));
            String reply = admin.ask(changes.stream().map(change -> change.setting() + " " + change.value())
                    .collect(Collectors.joining(" ", "CONFIG SET ", "")));
            assertThat(reply).matches(isPossible(wanted) ? "OK"
                    : "ERR .*('bind'. - Failed to bind to specified addresses|port'. - Unable to listen on this port).*");
            model = isPossible(wanted) ? wanted : model;
            assertListensAt(server, sockets, Integer.parseInt(model.get("port")), Integer.parseInt(model.get("tls-port")));
        }
        sockets.close();
        assertListensAt(server, sockets, 0, 0);
        assertThat(early.read(ByteBuffer.allocate(1))).as("bytes read by a client that is still connected").isZero();
    }

    private static boolean isPossible(Map<String, String> settings) {
        List<String> ports = Stream.of(settings.get("port"), settings.get("tls-port")).filter(port -> !port.equals("0"))
                .toList();
        return ports.isEmpty() || !settings.get("bind").equals("192.0.2.1") && !ports.contains("" + TAKEN)
                && ports.size() == Set.copyOf(ports).size();
    }

    private void assertListensAt(SteppedServer server, ListeningSockets sockets, int plain, int tls)
            throws IOException {
        for (int port : PORTS) {
            encryption.takeCalls();
            if (port == plain || port == tls) {
                int before = server.clients.count();
                dial(server, port);
                assertThat(server.clients.count()).isEqualTo(before + 1);
                assertThat(encryption.takeCalls()).isEqualTo(port == tls ? List.of("acceptClient") : List.of());
            } else {
                assertThatThrownBy(() -> dial(server, port)).isInstanceOf(ConnectException.class);
            }
        }
        assertThat(sockets.port()).isEqualTo(plain != 0 ? plain : tls);
        assertThat(sockets.kinds()).filteredOn("tcp"::equals).hasSize(plain != 0 ? 1 : 0);
        assertThat(sockets.kinds()).filteredOn("tls"::equals).hasSize(tls != 0 ? 1 : 0);
    }

    @Provide
    Arbitrary<List<List<Change>>> changes() {
        Arbitrary<Change> ports = Combinators.combine(Arbitraries.of("port", "tls-port"),
                Arbitraries.of("0", "7001", "7002", "" + TAKEN)).as(Change::new);
        Arbitrary<Change> addresses = Arbitraries.of("127.0.0.1", "*", "192.0.2.1").map(value -> new Change("bind", value));
        return Arbitraries.oneOf(ports, ports, addresses).list().ofMinSize(1).ofMaxSize(2).uniqueElements(Change::setting)
                .list().ofMaxSize(6);
    }

    @Example
    void portZeroPicksAFreePortUnlessThereIsATlsPort() throws IOException {
        SteppedServer plain = new SteppedServer();
        plain.set("port", "0");
        assertThat((long) listen(plain).port()).isPositive().isEqualTo(plain.services.settings().port().value());

        SteppedServer encrypted = new SteppedServer();
        encrypted.set("port", "0");
        encrypted.set("tls-port", "7001");
        assertThat(listen(encrypted).kinds()).containsExactly("tls");
    }

    @Example
    void thePlainAndTheTlsPortCanSwapInOneChange() throws IOException {
        SteppedServer server = new SteppedServer();
        server.set("port", "7001");
        server.set("tls-port", "7002");
        ListeningSockets sockets = listen(server);
        server.services.settings().port().take("7002");
        server.set("tls-port", "7001");
        assertThat(encryption.takeCalls()).containsExactly("reload");
        assertListensAt(server, sockets, 7002, 7001);
    }

    @Example
    void aFailedStartReleasesItsPorts() {
        SteppedServer server = new SteppedServer();
        server.set("unixsocket", "unsupported.sock");
        assertThatThrownBy(() -> listen(server)).hasMessageContaining("Failed opening Unix socket");
        assertThatThrownBy(() -> dial(server, 6379)).isInstanceOf(ConnectException.class);
    }

    @Example
    void aServerMustListenSomewhere() {
        SteppedServer server = new SteppedServer();
        server.set("bind", "");
        assertThatThrownBy(() -> listen(server)).hasMessageContaining("Configured to not listen anywhere");
    }

    @Example
    void aTakenPortIsNamed() throws IOException {
        SteppedServer server = new SteppedServer();
        listen(server);

        assertThatThrownBy(() -> listen(server)).hasMessageStartingWith("Failed listening on port 6379 (tcp): ")
                .isInstanceOfSatisfying(PortUnavailableException.class, taken -> assertThat(taken.port()).isEqualTo(6379));
    }

    private ListeningSockets listen(SteppedServer server) throws IOException {
        return ListeningSockets.open(server.services.settings(), Path.of("."), server.host, encryption, server.connections);
    }

    private static TransportSocket dial(SteppedServer server, int port) throws IOException {
        TransportSocket socket = server.network.host("127.0.0.2")
                .connect(new InetSocketAddress(InetAddress.ofLiteral(SteppedServer.IP), port), Optional.empty());
        socket.finishConnect();
        server.serveNested();
        return socket;
    }
}
