package readis.server.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;

/// The listening sockets under CONFIG SET of `port`, `tls-port` and `bind`.
class ListeningSocketsProperties {

    /// Another process listens here.
    private static final int TAKEN = 7003;
    private static final List<Integer> PORTS = List.of(7001, 7002);

    record Change(String setting, String value) {
    }

    @Property(tries = 100)
    @Law("SRV-12")
    void theServerListensWhereItsSettingsSay(@ForAll("changes") List<Change> changes) throws IOException {
        NetworkedServer server = new NetworkedServer();
        server.host.listen(new InetSocketAddress(InetAddress.ofLiteral(NetworkedServer.IP), TAKEN), 1);
        server.set("port", "7001");
        ListeningSockets sockets = server.listen();
        SocketClient early = server.dial("127.0.0.2", 7001);
        Map<String, String> model = new HashMap<>(Map.of("port", "7001", "tls-port", "0", "bind", "127.0.0.1"));
        for (Change change : changes) {
            String before = model.put(change.setting(), change.value());
            if (isPossible(model)) {
                server.set(change.setting(), change.value());
            } else {
                assertThatThrownBy(() -> server.set(change.setting(), change.value())).hasMessageStartingWith(
                        change.setting().equals("bind") ? "Failed to bind" : "Unable to listen on this port");
                // CONFIG SET rolls back in this way.
                server.set(change.setting(), before);
                model.put(change.setting(), before);
            }
            assertListensAt(server, sockets, Integer.parseInt(model.get("port")), Integer.parseInt(model.get("tls-port")));
        }
        sockets.close();
        assertListensAt(server, sockets, 0, 0);
        assertThat(early.ask("ECHO still-connected")).containsExactly("still-connected");
    }

    private static boolean isPossible(Map<String, String> settings) {
        List<String> ports = Stream.of(settings.get("port"), settings.get("tls-port")).filter(port -> !port.equals("0"))
                .toList();
        return ports.isEmpty() || !settings.get("bind").equals("192.0.2.1") && !ports.contains("" + TAKEN)
                && ports.size() == Set.copyOf(ports).size();
    }

    private static void assertListensAt(NetworkedServer server, ListeningSockets sockets, int plain, int tls) {
        for (int port : PORTS) {
            server.encryption.takeCalls();
            if (port == plain || port == tls) {
                assertThat(server.dial("127.0.0.2", port).ask("QUIT")).containsExactly("OK");
                assertThat(server.encryption.takeCalls()).isEqualTo(port == tls ? List.of("acceptClient") : List.of());
            } else {
                assertThatThrownBy(() -> server.dial("127.0.0.2", port)).hasCauseInstanceOf(ConnectException.class);
            }
        }
        assertThat(sockets.port()).isEqualTo(plain != 0 ? plain : tls);
        assertThat(sockets.kinds()).filteredOn("tcp"::equals).hasSize(plain != 0 ? 1 : 0);
        assertThat(sockets.kinds()).filteredOn("tls"::equals).hasSize(tls != 0 ? 1 : 0);
    }

    @Provide
    Arbitrary<List<Change>> changes() {
        Arbitrary<Change> ports = Combinators.combine(Arbitraries.of("port", "tls-port"),
                Arbitraries.of("0", "7001", "7002", "" + TAKEN)).as(Change::new);
        Arbitrary<Change> addresses = Arbitraries.of("127.0.0.1", "*", "192.0.2.1").map(value -> new Change("bind", value));
        return Arbitraries.oneOf(ports, ports, addresses).list().ofMaxSize(6);
    }

    @Example
    void portZeroPicksAFreePortUnlessThereIsATlsPort() {
        NetworkedServer plain = new NetworkedServer();
        plain.set("port", "0");
        assertThat((long) plain.listen().port()).isPositive().isEqualTo(plain.settings.port().value());

        NetworkedServer encrypted = new NetworkedServer();
        encrypted.set("port", "0");
        encrypted.set("tls-port", "7001");
        assertThat(encrypted.listen().kinds()).containsExactly("tls");
    }

    @Example
    void thePlainAndTheTlsPortCanSwapInOneChange() {
        NetworkedServer server = new NetworkedServer();
        server.set("port", "7001");
        server.set("tls-port", "7002");
        ListeningSockets sockets = server.listen();
        server.settings.port().take("7002");
        server.set("tls-port", "7001");
        assertThat(server.encryption.takeCalls()).containsExactly("reload");
        assertListensAt(server, sockets, 7002, 7001);
    }

    @Example
    void aFailedStartReleasesItsPorts() {
        NetworkedServer server = new NetworkedServer();
        server.set("unixsocket", "unsupported.sock");
        assertThatThrownBy(server::listen).hasMessageContaining("Failed opening Unix socket");
        assertThatThrownBy(server::dial).hasCauseInstanceOf(ConnectException.class);
    }

    @Example
    void aServerMustListenSomewhere() {
        NetworkedServer server = new NetworkedServer();
        server.set("bind", "");
        assertThatThrownBy(server::listen).hasMessageContaining("Configured to not listen anywhere");
    }
}
