package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Reply;
import readis.server.network.InMemorySocket;
import readis.server.process.ServerMode;

/// Links between servers on a network without IPv6: a bad address ends one link at most.
class PeerAddressTest {

    private final InMemoryServers world = new InMemoryServers(1);
    private final InMemoryServer master = world.start("192.0.2.1");

    @ParameterizedTest
    @ValueSource(strings = {"typo.test", "::1", "192.0.2.99"})
    void anUnusableSourceAddressIsIgnored(String source) {
        world.start("192.0.2.2", "replicaof 192.0.2.1 6379", "bind-source-addr " + source);
        world.runUntil(() -> master.text("INFO replication").contains("ip=192.0.2.2,port=6379,state=online"));
    }

    @Test
    void eachReconnectResolvesTheNameAgain() {
        InMemoryServer replica = world.start("192.0.2.2", "replicaof master.test 6379");
        world.runFor(Duration.ofSeconds(3));
        world.network().name("master.test", "192.0.2.1");
        world.runUntil(() -> replica.text("CLIENT LIST TYPE master").contains(" addr=192.0.2.1:6379 laddr=192.0.2.2:"));
        master.kill();
        world.start("192.0.2.3");
        world.network().name("master.test", "192.0.2.3");
        world.runUntil(() -> replica.text("CLIENT LIST TYPE master").contains(" addr=192.0.2.3:6379 "));
    }

    /// The last target is the server itself, which cannot answer while it waits.
    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.1 70000", "192.0.2.1 -1", "typo.test 6379", "::1 6379", "192.0.2.9 6379",
        "192.0.2.1 6379"})
    void aFailedMigrationKeepsTheKeyAndNoSocket(String target) {
        master.call("SET k v");
        assertThat(master.call("MIGRATE " + target + " k 0 100").toString()).contains("IOERR");
        world.runFor(Duration.ofMillis(10));
        assertThat(master.text("GET k")).isEqualTo("v");
        assertThat(master.openSockets()).hasSize(1);
    }

    @Test
    void aSentinelReportsIpv6AddressesInTheShortForm() {
        InMemoryServer sentinel = world.start(ServerMode.SENTINEL, "192.0.2.2", "sentinel monitor m 2001:db8:0::1 6379 1");
        world.runFor(Duration.ofSeconds(1));
        assertThat(sentinel.call("SENTINEL GET-MASTER-ADDR-BY-NAME m"))
                .isEqualTo(Reply.array(Reply.bulk("2001:db8::1"), Reply.bulk("6379")));
    }

    @Test
    void serverLinksUseKeepalive() {
        String keepAlive = "tcp-keepalive 60";
        InMemoryServer replica = world.start("192.0.2.2", keepAlive, "replicaof 192.0.2.1 6379");
        InMemoryServer node = world.start("192.0.2.3", keepAlive, "cluster-enabled yes");
        world.start("192.0.2.4", "cluster-enabled yes").call("CLUSTER MEET 192.0.2.3 6379");
        world.runFor(Duration.ofSeconds(2));
        assertThat(replica.openSockets()).extracting(InMemorySocket::keepAliveSeconds).containsExactly(60, 60);
        assertThat(node.openSockets()).extracting(InMemorySocket::keepAliveSeconds).containsExactly(60, 60, 60);
    }
}
