package readis.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.server.TestWorld.afterCrash;
import static readis.server.TestWorld.ask;
import static readis.server.TestWorld.assertOk;
import static readis.server.TestWorld.ip;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;
import net.jqwik.api.lifecycle.BeforeTry;
import readis.laws.Law;
import readis.persistence.LosingDisk;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.server.InMemoryServer;
import readis.server.Server;
import readis.server.TestWorld;
import readis.server.process.ServerMode;
import readis.server.sentinel.SentinelPair;
import readis.tls.LocalCertificates;

/// The addresses by which cluster nodes and sentinels know each other.
class NodeAddressProperties {

    private static final int PLAIN_PORT = 7000;
    private static final int TLS_PORT = 7001;
    private static final int BUS_PORT_OFFSET = 10_000;
    private static final String MASTER_IP = "192.0.2.1";
    /// The slot of the key `b`.
    private static final int SLOT = 3300;

    /// An address as it is given to CLUSTER MEET, and as the node must store it, if at all.
    record Address(String given, Optional<String> stored) {
    }

    private static LocalCertificates files;
    private TestWorld world;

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

    @BeforeTry
    void createWorld() {
        world = new TestWorld();
    }

    @Property
    @Law("SRV-75")
    void aNodeNamesThePortForEachKindOfConnection(@ForAll boolean isBusTls, @ForAll boolean isReplicationTls)
            throws IOException {
        world.arguments.addAll(files.serverArguments());
        InMemoryServer replica = startShard(port(isBusTls), withBothPorts(isBusTls, isReplicationTls));

        assertThat(replica.text("INFO replication")).as("the replication link")
                .contains("link_status:up", "master_port:" + port(isReplicationTls));
        assertThat(ask(replica, "GET b")).as("a plain client's redirection").isEqualTo(movedTo(PLAIN_PORT));
        assertThat(world.connectWithTls(replica, TLS_PORT).ask("GET b")).as("a TLS client's redirection")
                .isEqualTo(movedTo(TLS_PORT));
        assertThat(mastersNodesWithoutAConnection()).as("CLUSTER NODES for a caller without a connection")
                .contains(ip(replica) + ":" + port(isBusTls) + "@" + (port(isBusTls) + BUS_PORT_OFFSET));
    }

    /// A cluster node refuses to start with `replicaof` (SRV-70). Its master is in `nodes.conf`.
    @Example
    @Law("SRV-13")
    void aReplicasRewrittenConfigurationNamesNoMaster() {
        InMemoryServer replica = startShard(PLAIN_PORT, "port " + PLAIN_PORT);
        assertOk(replica, "CONFIG REWRITE");
        assertThat(afterCrash(replica, "redis.conf")).doesNotContain("replicaof");
    }

    @Property
    @Law("SRV-75")
    void sentinelsReachEachOther(@ForAll boolean isTls) {
        world.arguments.addAll(files.serverArguments());
        String[] settings = withBothPorts(false, isTls);
        world.servers.start(MASTER_IP, settings);
        SentinelPair sentinels = new SentinelPair(world.servers.start(ServerMode.SENTINEL, "192.0.2.2", settings),
                world.servers.start(ServerMode.SENTINEL, "192.0.2.3", settings));

        sentinels.meetThrough(world, MASTER_IP, port(isTls));

        assertThat(sentinels.firstsViewOfSecond()).contains("ip 192.0.2.3 port " + port(isTls), SentinelPair.HEALTHY);
    }

    @Property
    @Law("SRV-79")
    void aNodeMeetsOnlyIpAddressesInTheirCanonicalForm(@ForAll("addresses") Address address) {
        world.servers.network().name("a.test", "192.0.2.9");
        InMemoryServer node = world.node(MASTER_IP, new LosingDisk());

        String reply = ask(node, "CLUSTER MEET " + address.given() + " " + PLAIN_PORT);

        assertThat(reply).startsWith(address.stored().isPresent() ? "OK" : "ERR Invalid node address");
        address.stored().ifPresent(ip -> assertThat(node.text("CLUSTER NODES")).contains(" " + ip + ":" + PLAIN_PORT));
    }

    @Provide
    Arbitrary<Address> addresses() {
        return Arbitraries.of(
                new Address("192.0.2.9", Optional.of("192.0.2.9")),
                new Address("2001:DB8:0::1", Optional.of("2001:db8::1")),
                new Address("::ffff:192.0.2.9", Optional.empty()),
                new Address("a.test", Optional.empty()));
    }

    /// Starts a master of all slots and its replica, and returns the replica.
    private InMemoryServer startShard(int portToMeet, String... settings) {
        InMemoryServer master = world.node(MASTER_IP, new LosingDisk(), settings);
        InMemoryServer replica = world.node("192.0.2.2", new LosingDisk(), settings);
        assertOk(master, "CLUSTER ADDSLOTSRANGE 0 16383");
        assertOk(master, "CLUSTER MEET " + ip(replica) + " " + portToMeet);
        world.run(3000); // a master reports the cluster as down for its first two seconds
        assertOk(replica, "CLUSTER REPLICATE " + master.text("CLUSTER MYID"));
        world.run(2000); // replication's periodic work runs once per second
        return replica;
    }

    private String mastersNodesWithoutAConnection() {
        Server master = world.built.getFirst();
        return ReplyText.of(master.dispatch(master.newSession(), Request.of("CLUSTER", "NODES")));
    }

    private static String[] withBothPorts(boolean isBusTls, boolean isReplicationTls) {
        return new String[] {"port " + PLAIN_PORT, "tls-port " + TLS_PORT, "tls-cluster " + (isBusTls ? "yes" : "no"),
            "tls-replication " + (isReplicationTls ? "yes" : "no")};
    }

    private static int port(boolean isTls) {
        return isTls ? TLS_PORT : PLAIN_PORT;
    }

    private static String movedTo(int port) {
        return "MOVED " + SLOT + " " + MASTER_IP + ":" + port;
    }
}
