package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;

/// What is kept and what is lost when a replica takes the place of its master.
class PromotionProperties {

    @Property(tries = 150, edgeCases = EdgeCasesMode.NONE)
    @Law("REP-6")
    void onlyWhatThePromotedReplicaLacksIsLost(@ForAll("scenarios") Scenario scenario) {
        Scenario.Run run = new Scenario.Run(scenario);
        scenario.steps().forEach(run::take);
        run.settle();
        run.network().isolate("a");
        run.server("a").write(0, run.words(2));
        run.server("b").promote();
        List<String> kept = new ArrayList<>(run.server("b").writes());
        assertThat(kept).isEqualTo(run.server("a").writes().subList(0, kept.size()));
        run.server("c").follow("b");
        run.server("b").write(1, run.words(2));
        kept.addAll(run.server("b").writes().subList(kept.size(), kept.size() + 2));
        run.network().heal();
        run.server("a").follow("b");
        run.settle();
        for (String server : List.of("a", "b", "c")) {
            assertThat(run.server(server).writes()).as(server).isEqualTo(kept);
        }
    }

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

    @Provide
    Arbitrary<Scenario> scenarios() {
        return Scenario.scenarios();
    }
}
