package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import readis.simulation.SimulatedNetwork;

class ReplicationNodeTest {

    private final SimulatedNetwork network = new SimulatedNetwork(new Random(1));
    private final SimulatedServer master = new SimulatedServer("master", network, new Random(2));
    private final SimulatedServer replica = new SimulatedServer("replica", network, new Random(3));

    @Test
    void usage() {
        master.write(0, "before");
        replica.follow("master");
        network.pass(10_000);
        master.write(3, "one", "two");
        network.pass(1_000);
        assertThat(replica.writes()).containsExactly("0 before", "3 one", "3 two");
        assertThat(replica.node().history().id()).isEqualTo(master.node().history().id());
    }
}
