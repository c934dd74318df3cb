package readis.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import readis.server.CapturedLog;
import readis.server.InMemoryServer;
import readis.server.InMemoryServers;
import readis.server.process.Log;

/// An outage and its reason are logged even under `loglevel warning`.
class ClusterLogTest {

    private static final String IP = "192.0.2.1";

    private final InMemoryServers servers = new InMemoryServers(1);
    private final InMemoryServer node = servers.start(IP, "cluster-enabled yes", "cluster-node-timeout 1000");
    private final InMemoryServer other = servers.start("192.0.2.2", "cluster-enabled yes");

    @BeforeEach
    void formCluster() {
        node.call("CLUSTER ADDSLOTSRANGE 0 8191");
        other.call("CLUSTER ADDSLOTSRANGE 8192 16383");
        node.call("CLUSTER MEET 192.0.2.2 6379");
        servers.runUntil(() -> node.text("CLUSTER INFO").contains("cluster_state:ok"));
        Log.writeFrom("warning");
    }

    @AfterEach
    void restoreLevel() {
        Log.writeFrom("notice");
    }

    @Test
    void aLostMajorityIsAWarning() {
        assertThat(CapturedLog.of(servers, IP, other::kill))
                .isEqualTo("Cluster state changed: fail (this node cannot reach a majority of the 2 masters with slots)\n");
    }

    @Test
    void aNodeThatKnowsNoOwnerOfSlotsDoesNotBlameTheMajority() {
        assertThat(CapturedLog.of(servers, IP, () -> node.call("CLUSTER RESET"))).contains("fail (a slot is unassigned");
    }

    @Test
    void anUnservedSlotIsAWarning() {
        assertThat(CapturedLog.of(servers, IP, () -> node.call("CLUSTER DELSLOTS 0")))
                .isEqualTo("Cluster state changed: fail (a slot is unassigned, or its master has failed)\n");
    }
}
