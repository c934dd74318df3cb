package readis.server;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.server.TestWorld.afterCrash;
import static readis.server.TestWorld.ask;
import static readis.server.TestWorld.assertOk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;
import readis.laws.Law;
import readis.persistence.LosingDisk;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.server.process.ServerMode;
import readis.tls.LocalCertificates;

/// The addresses by which cluster nodes and sentinels know each other. Port 7000 is for plain text, and 7001 for TLS.
class NodeAddressProperties {

    private static LocalCertificates files;

    @BeforeContainer
    static void writeCertificates() throws IOException {
        files = LocalCertificates.generate(Files.createTempDirectory("ports"));
    }

    @AfterContainer
    static void deleteCertificates() throws IOException {
        for (Path path : List.of(files.caFile(), files.certificateFile(), files.keyFile(), files.keyFile().getParent())) {
            Files.delete(path);
        }
    }

    private static int port(boolean isTls) {
        return isTls ? 7001 : 7000;
    }

    private static String[] settings(boolean isBusTls, boolean isReplicationTls, String further) {
        return new String[] {"port 7000", "tls-port 7001", "tls-cluster " + (isBusTls ? "yes" : "no"),
            "tls-replication " + (isReplicationTls ? "yes" : "no"), further};
    }

    @Property
    @Law("SRV-75")
    void aNodeNamesThePortForEachKindOfConnection(@ForAll boolean isBusTls, @ForAll boolean isReplicationTls)
            throws IOException {
        TestWorld world = new TestWorld();
        world.arguments.addAll(files.serverArguments());
        String[] settings = settings(isBusTls, isReplicationTls, "cluster-enabled yes");
        InMemoryServer master = world.servers.start("192.0.2.1", settings);
        InMemoryServer replica = world.servers.start("192.0.2.2", settings);
        List.of("CLUSTER ADDSLOTSRANGE 0 16383", "CLUSTER MEET 192.0.2.2 " + port(isBusTls)).forEach(master::call);
        world.run(3000);
        assertOk(replica, "CLUSTER REPLICATE " + master.text("CLUSTER MYID"));
        world.run(2000);

        assertThat(replica.text("INFO replication")).contains("link_status:up", "master_port:" + port(isReplicationTls));
        assertOk(replica, "CONFIG REWRITE");
        assertThat(afterCrash(replica, "redis.conf")).as("a file that must allow a restart").doesNotContain("replicaof");
        assertThat(ask(replica, "GET b")).isEqualTo("MOVED 3300 192.0.2.1:7000");
        Server client = world.built.getFirst();
        assertThat(new InMemoryClient(client.tls().connect(InMemoryClient.dial(world, replica, 7001))).ask("GET b"))
                .isEqualTo("MOVED 3300 192.0.2.1:7001");
        assertThat(ReplyText.of(client.dispatch(client.newSession(), Request.of("CLUSTER", "NODES"))))
                .as("the reply without a connection").contains("192.0.2.2:%1$s@1%1$s".formatted(port(isBusTls)));
    }

    @Provide
    Arbitrary<Map.Entry<String, String>> addresses() {
        return Arbitraries.of(Map.entry("192.0.2.9", "192.0.2.9"), Map.entry("2001:DB8:0::1", "2001:db8::1"),
                Map.entry("::ffff:192.0.2.9", "refused"), Map.entry("a.test", "refused"));
    }

    @Property
    @Law("SRV-75")
    void aNodeMeetsOnlyIpAddressesInTheirCanonicalForm(@ForAll("addresses") Map.Entry<String, String> address) {
        TestWorld world = new TestWorld();
        world.servers.network().name("a.test", "192.0.2.9");
        InMemoryServer node = world.node("192.0.2.1", new LosingDisk());
        boolean isMet = ask(node, "CLUSTER MEET " + address.getKey() + " 7000").equals("OK");
        assertThat(isMet ? node.text("CLUSTER NODES") : " refused:").contains(" " + address.getValue() + ":");
    }

    /// With TLS they also have a password. A peer that one could not reach, or log in to, would be `s_down`.
    @Property
    @Law("SRV-75")
    void sentinelsReachEachOther(@ForAll boolean isTls) {
        TestWorld world = new TestWorld();
        world.arguments.addAll(files.serverArguments());
        world.servers.start("192.0.2.1", settings(false, isTls, "save ''"));
        List<InMemoryServer> sentinels = Stream.of("192.0.2.2", "192.0.2.3").map(ip -> world.servers.start(
                ServerMode.SENTINEL, ip, settings(false, isTls, isTls ? "requirepass p" : "requirepass ''"))).toList();
        sentinels.forEach(sentinel -> List.of("AUTH p", "SENTINEL MONITOR m 192.0.2.1 " + port(isTls) + " 2",
                "SENTINEL SET m down-after-milliseconds 1500").forEach(sentinel::call));
        world.run(6000);
        assertThat(ask(sentinels.getFirst(), "SENTINEL SENTINELS m"))
                .contains("ip 192.0.2.3 port " + port(isTls), "flags sentinel ");
    }
}
