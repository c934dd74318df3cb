package readis.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.seed.Seed;
import readis.server.InMemoryServer;
import readis.server.InMemoryServers;

/// Rules that depend on the timers of whole servers.
class ClusterTimingTest {

    private final InMemoryServers world = new InMemoryServers(Seed.random().nextLong());
    private final List<InMemoryServer> nodes = InMemoryCluster.start(world, 4);
    private final InMemoryServer master = nodes.getFirst();

    private static long number(String report, String field) {
        return Long.parseLong(report.replaceAll("(?s).*\\n" + field + ":(\\d+).*", "$1"));
    }

    /// The replica ignores the votes, which keeps the master paused.
    @Test
    void theOffsetIsFrozenDuringAManualFailover() {
        InMemoryServer replica = nodes.getLast();
        master.call("CONFIG SET repl-ping-replica-period 1");
        replica.call("CLUSTER REPLICATE " + master.text("CLUSTER MYID"));
        world.runFor(Duration.ofSeconds(10));
        replica.call("DEBUG DROP-CLUSTER-PACKET-FILTER 6");
        assertThat(replica.call("CLUSTER FAILOVER")).isEqualTo(Reply.OK);
        world.runFor(Duration.ofMillis(200));
        long offset = number(master.text("INFO replication"), "master_repl_offset");
        world.runFor(Duration.ofSeconds(4));
        assertThat(number(master.text("INFO replication"), "master_repl_offset")).isEqualTo(offset);
        world.runFor(Duration.ofSeconds(3));
        assertThat(number(master.text("INFO replication"), "master_repl_offset")).isGreaterThan(offset);
    }

    @Test
    void hzDoesNotMultiplyPings() {
        master.call("CONFIG SET hz 100");
        long before = number(master.text("CLUSTER INFO"), "cluster_stats_messages_ping_sent");
        world.runFor(Duration.ofSeconds(10));
        assertThat(number(master.text("CLUSTER INFO"), "cluster_stats_messages_ping_sent") - before).isBetween(5L, 15L);
    }
}
