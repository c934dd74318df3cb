package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

/// CLUSTER MEET on a simulated network.
class HandshakeTest {

    private static final long SHORT_TIMEOUT = 1000;
    private static final long LONG_START = 3500;

    /// Two masters that do not know of each other.
    private final BusSimulation run = BusSimulation.ofMasters(2, 1, SHORT_TIMEOUT, 1);

    private void meet() {
        run.nodes().get("n0").cluster().bus().members().meet("n1", Topology.PORTS);
    }

    private static int known(Cluster cluster) {
        return (int) cluster.context().map().nodes().stream().filter(node -> !node.is(NodeFlag.HANDSHAKE))
                .count();
    }

    @Test
    void usage() {
        meet();
        run.network().pass(SHORT_TIMEOUT);
        assertThat(run.nodes().values()).allMatch(node -> known(node.cluster()) == 2);
    }

    /// `redis-cli --cluster create` sends MEET once and then waits indefinitely.
    @Test
    void aNodeThatIsSlowToAnswerStillJoins() {
        run.network().split(Set.of("n1"));
        meet();
        run.network().pass(LONG_START);
        run.network().heal();
        run.network().pass(SHORT_TIMEOUT);
        assertThat(run.nodes().values()).allMatch(node -> known(node.cluster()) == 2);
    }

    @Test
    void anUnansweredHandshakeIsDropped() {
        run.network().split(Set.of("n1"));
        meet();
        run.network().pass(2 * LONG_START);
        assertThat(run.view("n0").map().nodes()).hasSize(1);
    }
}
