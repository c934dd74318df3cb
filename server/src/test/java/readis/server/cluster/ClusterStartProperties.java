package readis.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static readis.server.TestWorld.ask;
import static readis.server.TestWorld.assertOk;
import static readis.server.TestWorld.inspect;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.persistence.BreakingDisk;
import readis.persistence.CarelessDisk;
import readis.persistence.Disk;
import readis.persistence.LosingDisk;
import readis.persistence.UnrecoverableException;
import readis.protocol.Bytes;
import readis.protocol.Wire;
import readis.server.InMemoryServer;
import readis.server.TestWorld;

/// How a cluster node starts from its `nodes.conf`, and how it keeps that file.
class ClusterStartProperties {

    private static final Path FILE = LosingDisk.root().resolve("nodes.conf");

    enum Obstacle { CORRUPT_FILE, UNREADABLE_FILE, FULL_DISK, BUS_PORT_IN_USE, BUS_PORT_TOO_HIGH, REPLICAOF }

    @Property
    @Law("SRV-70")
    void aNodeRefusesToStartAndKeepsItsIdentity(@ForAll Obstacle obstacle) {
        LosingDisk files = new LosingDisk();
        String line = "a".repeat(40) + " :6379@16379 myself,master - 0 0 1 connected 0-99\n";
        files.put(FILE, Wire.bytes(obstacle == Obstacle.CORRUPT_FILE ? line + "nonsense\n" : line));
        switch (obstacle) {
            case CORRUPT_FILE -> assertRefused("corrupted cluster config file", files, files);
            case FULL_DISK -> assertRefused("No space left on device", files, new BreakingDisk(files, 0));
            case BUS_PORT_IN_USE -> assertRefused("Failed listening on port 6379", files, files, "cluster-port 6379");
            case BUS_PORT_TOO_HIGH -> assertRefused("port number too high", files, files, "port 55536");
            case REPLICAOF -> assertRefused("replicaof directive not allowed", files, files, "replicaof 192.0.2.9 6379");
            case UNREADABLE_FILE -> assertRefused("Permission denied", files, new CarelessDisk(files) {
                @Override
                public InputStream read(Path file) throws IOException {
                    throw new IOException("Permission denied");
                }
            });
        }
        assertThat(files.contents().get(FILE).toLatin1()).contains("a".repeat(40), "connected 0-99");
    }

    private static void assertRefused(String reason, LosingDisk files, Disk device, String... settings) {
        assertThatThrownBy(() -> new TestWorld().node("192.0.2.1", files, device, settings))
                .isInstanceOf(UnrecoverableException.class).hasMessageContaining(reason);
    }

    @Property
    @Law("SRV-70")
    void twoNodesNeverShareAFile(@ForAll boolean isWindows, @ForAll boolean savesAgain) {
        TestWorld world = new TestWorld();
        LosingDisk files = new LosingDisk();
        Map<Path, LockingDisk.Lock> locks = new HashMap<>();
        LockingDisk process = new LockingDisk(files, locks, isWindows);
        String setting = "cluster-config-file own.conf";
        InMemoryServer first = world.node("192.0.2.1", files, process, setting);
        String id = first.text("CLUSTER MYID");
        assertOk(first, savesAgain ? "CLUSTER ADDSLOTS 7" : "READWRITE");
        assertThat(process.openDescriptors).isOne();

        Map<Path, Bytes> before = files.contents();
        assertRefused("own.conf is already used", files, new LockingDisk(files, locks, isWindows), setting, "port 7000");
        assertThat(files.contents()).isEqualTo(before).doesNotContainKey(FILE);
        if (isWindows) { // where the lock outlasts a deleted file
            LosingDisk emptied = new LosingDisk();
            assertRefused("already used", emptied, new LockingDisk(emptied, locks, true), setting);
        }
        first.send("SHUTDOWN");
        world.servers.runUntil(first::isDown);
        InMemoryServer next = world.node("192.0.2.1", files, new LockingDisk(files, locks, isWindows), setting);
        assertThat(next.text("CLUSTER MYID")).isEqualTo(id);
    }

    /// A save takes six operations on the disk.
    @Property
    @Law("SRV-25")
    void aNodeExitsIfASaveFailsAndRestartsFromAWholeFile(@ForAll @IntRange(max = 5) int operationsBeforeFault) {
        TestWorld world = new TestWorld();
        LosingDisk files = new LosingDisk();
        BreakingDisk device = new BreakingDisk(files, -1);
        InMemoryServer node = world.node("192.0.2.1", files, device);
        String id = node.text("CLUSTER MYID");
        device.breakAfter(operationsBeforeFault);
        assertThatThrownBy(() -> node.call("CLUSTER BUMPEPOCH")).isInstanceOf(UnrecoverableException.class);
        assertThat(world.node("192.0.2.2", files.crashWithCurrentNames(_ -> 0)).text("CLUSTER MYID")).isEqualTo(id);
    }

    /// The node's snapshot has keys of a slot without an owner, which it must claim. Its five keys take 1.5 s to load.
    @Example
    @Law("SRV-70")
    void aNodeUsesTheBusOnlyAfterLoading() {
        TestWorld world = new TestWorld();
        InMemoryServer former = world.node("192.0.2.1", new LosingDisk());
        InMemoryServer peer = world.node("192.0.2.2", new LosingDisk());
        List.of("CLUSTER MEET 192.0.2.2 6379", "DEBUG POPULATE 5 {b}", "SAVE").forEach(former::call);
        world.run(500);
        former.kill();
        InMemoryServer node = world.node("192.0.2.1", former.disk().kill(), "key-load-delay 300000");
        world.run(500);
        assertThat(node.text("INFO")).contains("loading:1", "redis_mode:cluster");
        assertThat(inspect(node, "CLUSTER", "INFO")).contains("messages_sent:0", "messages_received:0");

        world.servers.runUntil(() -> peer.text("CLUSTER NODES").contains("connected 3300\n"));
        assertThat(ask(node, "CONFIG GET databases")).isEqualTo("[databases 1]");
        assertThat(List.of("SELECT 1", "REPLICAOF no one")).allMatch(line -> ask(node, line).contains("in cluster mode"));
    }
}
