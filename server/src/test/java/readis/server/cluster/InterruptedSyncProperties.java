package readis.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.server.InMemoryServer;
import readis.server.InMemoryServers;
import readis.server.process.ServerMode;

/// A master dies during the first sync of its only replica, which is a new node or comes from another shard.
class InterruptedSyncProperties {

    private static final int KEYS = 30;
    /// The slot of the hash tag `{b}`, which the first node owns.
    private static final int SLOT = 3300;
    private static final String MASTER_IP = "192.0.2.1";
    private static final String REPLICA_IP = "192.0.2.4";

    enum Obstacle { CUT_TRANSFER, CRASH_DURING_THE_LOAD, MOVE_DURING_THE_LOAD }

    private InMemoryServers world;
    private List<InMemoryServer> nodes;
    private InMemoryServer master;
    private InMemoryServer replica;

    @Property
    @Law("CLU-21")
    void aReplicaThatLoadsTheWholeSnapshotTakesOver(@ForAll boolean isNew) {
        start(isNew);
        beginToLoadFrom(master);
        master.kill();
        assertThat(takesOver()).as("takes over").isTrue();
        assertThat(replica.call("DBSIZE")).isEqualTo(Reply.integer(KEYS));
    }

    /// Without an age limit, only the wait for a sync keeps the replica out of the election.
    @Property
    @Law("CLU-21")
    void aReplicaWithoutItsShardsDataWaits(@ForAll Obstacle obstacle, @ForAll boolean isNew) {
        start(isNew);
        switch (obstacle) {
            case CUT_TRANSFER -> beginSlowTransfer();
            case CRASH_DURING_THE_LOAD -> crashDuringTheLoad();
            case MOVE_DURING_THE_LOAD -> moveDuringTheLoad();
        }
        master.kill();
        replica.call("CONFIG SET cluster-replica-validity-factor 0");
        assertThat(takesOver()).as("takes over").isFalse();
        assertThat(replica.call("CLUSTER FAILOVER FORCE")).isEqualTo(Reply.OK);
        world.runUntil(() -> reports("role:master"));
    }

    private void start(boolean isNew) {
        world = new InMemoryServers(1);
        nodes = InMemoryCluster.start(world, 5);
        nodes.forEach(node -> node.call("CONFIG SET cluster-node-timeout 1000"));
        master = nodes.getFirst();
        replica = nodes.get(3);
        if (!isNew) {
            replicate(nodes.get(1));
            world.runUntil(() -> reports("master_link_status:up"));
        }
    }

    /// The load takes three seconds, in which the replica sends keepalives.
    private void beginToLoadFrom(InMemoryServer source) {
        source.call("DEBUG POPULATE " + KEYS + " {b}");
        replica.call("CONFIG SET key-load-delay 100000");
        replicate(source);
        world.runUntil(() -> reports("\nloading:1"));
    }

    private void beginSlowTransfer() {
        master.call("DEBUG POPULATE 1000 {b}");
        world.network().link(InetAddress.ofLiteral(MASTER_IP), InetAddress.ofLiteral(REPLICA_IP)).window(10);
        replicate(master);
        world.runUntil(() -> reports("master_sync_in_progress:1"));
    }

    private void crashDuringTheLoad() {
        beginToLoadFrom(master);
        replica.kill();
        replica = world.start(ServerMode.STANDALONE, REPLICA_IP, replica.disk().kill(),
                List.of("cluster-enabled yes", "cluster-node-timeout 1000"));
    }

    /// The snapshot is that of a small shard, whose only slot then goes to the master.
    private void moveDuringTheLoad() {
        InMemoryServer small = nodes.getLast();
        claimSlot(small);
        world.runFor(Duration.ofSeconds(2));
        beginToLoadFrom(small);
        small.kill();
        claimSlot(master);
        world.runUntil(() -> reports("master_host:" + MASTER_IP));
        assertThat(reports("\nloading:1")).as("is still loading").isTrue();
    }

    private static void claimSlot(InMemoryServer node) {
        node.call("CLUSTER SETSLOT %s NODE %s".formatted(SLOT, node.text("CLUSTER MYID")));
        node.call("CLUSTER BUMPEPOCH");
    }

    private boolean takesOver() {
        world.runFor(Duration.ofSeconds(8));
        return reports("role:master");
    }

    private void replicate(InMemoryServer source) {
        assertThat(replica.call("CLUSTER REPLICATE " + source.text("CLUSTER MYID"))).isEqualTo(Reply.OK);
    }

    private boolean reports(String field) {
        return replica.text("INFO").contains(field);
    }
}
