package readis.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.server.InMemoryServer;
import readis.server.InMemoryServers;

/// Readis's side of the rows of `docs/manual/differences.md` about unusual commands to a replica.
class ReplicaDifferencesTest {

    private static final Duration TIME_TO_SETTLE = Duration.ofSeconds(3);
    private static final String MEET_MASTER = "CLUSTER MEET 192.0.2.1 6379";

    private final InMemoryServers world = new InMemoryServers(1);

    @Test
    void aWritableReplicaLeavesAnExpiredKeyToItsMaster() {
        InMemoryServer master = world.start("192.0.2.1");
        InMemoryServer replica = world.start("192.0.2.2", "replicaof 192.0.2.1 6379", "replica-read-only no");
        List.of("DEBUG SET-ACTIVE-EXPIRE 0", "SET k v PX 2000", "WAIT 1 0").forEach(master::call);
        world.runFor(TIME_TO_SETTLE);
        assertThat(replica.call("DEL k")).isEqualTo(Reply.integer(0));
        assertThat(replica.call("UNLINK k")).isEqualTo(Reply.integer(0));
        assertThat(replica.call("DBSIZE")).isEqualTo(Reply.integer(1));
    }

    @Test
    void aResetReplicaListsTheSlotsOfItsOldShard() {
        InMemoryServer replica = startClusterReplica(startClusterMaster());
        assertThat(replica.call("CLUSTER RESET")).isEqualTo(Reply.OK);
        replica.call(MEET_MASTER);
        world.runFor(TIME_TO_SETTLE);
        List<Reply> shards = ((Reply.Array) replica.call("CLUSTER SHARDS")).items();
        assertThat(shards).hasSize(1);
        assertThat(((Reply.Array) shards.getFirst()).items())
                .startsWith(Reply.bulk("slots"), Reply.array(Reply.integer(0), Reply.integer(100)));
    }

    @Test
    void aReplicaThatWasGivenASlotCanReplicateAgain() {
        InMemoryServer master = startClusterMaster();
        InMemoryServer replica = startClusterReplica(master);
        assertThat(replica.call("CLUSTER ADDSLOTS 200")).isEqualTo(Reply.OK);
        replicate(replica, master);
        assertThat(replica.text("INFO replication")).contains("master_link_status:up");
    }

    private InMemoryServer startClusterMaster() {
        InMemoryServer master = world.start("192.0.2.1", "cluster-enabled yes");
        master.call("CLUSTER ADDSLOTSRANGE 0 100");
        return master;
    }

    private InMemoryServer startClusterReplica(InMemoryServer master) {
        InMemoryServer replica = world.start("192.0.2.2", "cluster-enabled yes");
        replica.call(MEET_MASTER);
        world.runFor(TIME_TO_SETTLE);
        replicate(replica, master);
        return replica;
    }

    private void replicate(InMemoryServer replica, InMemoryServer master) {
        assertThat(replica.call("CLUSTER REPLICATE " + master.text("CLUSTER MYID"))).isEqualTo(Reply.OK);
        world.runFor(TIME_TO_SETTLE);
    }
}
