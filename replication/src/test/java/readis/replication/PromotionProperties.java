package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Example;

/// What is kept and what is lost when a replica takes the place of its master. [ScheduleProperties] checks the law.
class PromotionProperties {

    private static Scenario.Run quiet(long seed) {
        return new Scenario.Run(new Scenario(seed, true, List.of()));
    }

    /// Replication is asynchronous, so an acknowledged write can be lost.
    @Example
    void aWriteThatNoReplicaHasIsLostWithItsMaster() {
        Scenario.Run run = quiet(1);
        run.settle();
        run.server("a").write(0, "known");
        run.network().pass(1000);
        run.network().isolate("a");
        run.server("a").write(0, "lost");
        run.server("b").promote();
        run.network().heal();
        run.server("a").follow("b");
        run.settle();
        assertThat(run.server("a").writes()).containsExactly("0 known");
    }

    /// WAIT 1 protects a write only if the replica that acknowledged it is the one promoted.
    @Example
    void promotingAnotherReplicaLosesAReplicatedWrite() {
        Scenario.Run run = quiet(3);
        run.server("c").follow("a");
        run.settle();
        run.network().isolate("c");
        run.server("a").write(0, "acknowledged");
        run.network().pass(2000);
        assertThat(run.server("b").writes()).containsExactly("0 acknowledged");
        run.network().crash("a");
        run.server("c").promote();
        run.server("b").follow("c");
        run.settle();
        assertThat(run.server("b").writes()).isEmpty();
    }

    /// They resume by the promoted replica's secondary ID.
    @Example
    void theOtherReplicasGoOnWithoutASnapshot() {
        Scenario.Run run = quiet(2);
        run.server("c").follow("a");
        run.settle();
        run.server("a").write(0, "one");
        run.network().pass(1000);
        run.network().crash("a");
        run.server("b").promote();
        run.server("c").follow("b");
        run.server("b").write(0, "two");
        run.network().pass(1000);
        assertThat(run.server("c").writes()).containsExactly("0 one", "0 two");
        assertThat(run.server("b").node().masterRole().requests().partial()).isOne();
        assertThat(run.server("b").node().masterRole().requests().full()).isZero();
    }
}
