package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;

/// The laws of a whole cluster under crashes and partitions.
@StatisticsReport(onFailureOnly = true)
class BusProperties {

    private static final long TIMEOUT = BusSimulation.TIMEOUT;
    private static final long TICK = 100;
    private static final long LARGE_TIMEOUT = 5000;

    @Provide
    Arbitrary<ClusterScenario> scenarios() {
        return ClusterScenario.scenarios();
    }

    @Property(tries = 40)
    @Law("CLU-6")
    void twoReplicasNeverWinTheSameEpoch(@ForAll("scenarios") ClusterScenario scenario) {
        BusSimulation run = BusSimulation.ofSix(scenario.seed());
        Map<Long, Set<String>> owners = run.recordOwners(0);
        scenario.play(run);
        owners.forEach((epoch, hosts) -> assertThat(hosts).as("the winners of slot 0 in epoch %s", epoch).hasSize(1));
        coverFailovers(owners);
    }

    @Property(tries = 30)
    @Law("CLU-7")
    void allNodesConvergeAfterTheFaults(@ForAll("scenarios") ClusterScenario scenario) {
        BusSimulation run = BusSimulation.ofSix(scenario.seed());
        Map<Long, Set<String>> owners = run.recordOwners(0);
        scenario.play(run);
        Convergence.assertReached(run);
        coverFailovers(owners);
    }

    private static void coverFailovers(Map<Long, Set<String>> owners) {
        Statistics.label("failover").collect(owners.size() > 1)
                .coverage(coverage -> coverage.check(true).percentage(share -> share > 30));
    }

    /// Suspicion takes up to 1.5 timeouts, agreement another half, and the election two seconds. `b` has a single replica:
    /// two of equal rank can split the vote and retry much later.
    @Property(tries = 30)
    @Law("CLU-9")
    void aReplicaReplacesItsMasterInTime(@ForAll long seed) {
        BusSimulation run = BusSimulation.ofSix(seed);
        run.network().pass(seed & 1023);
        run.crashOrRestart("b");
        run.network().pass(2 * TIMEOUT + 2000);
        assertThat(run.view("f").map().isMine(5461)).as("f owns the slots of b").isTrue();
        run.network().pass(TIMEOUT);
        assertThat(run.view("a").health().isUp()).isTrue();
    }

    /// Ten of a thousand masters crash, and all others mark exactly those as failed. This takes minutes and gigabytes.
    @Example
    @Tag("long")
    void aThousandNodesAgree() {
        BusSimulation run = running(1000);
        List<String> crashed = crashTen(run);
        assertThat(run.views()).allSatisfy(view -> assertThat(failed(view)).hasSameElementsAs(crashed));
    }

    @Example
    @Tag("long")
    void aHundredNodesRecover() {
        BusSimulation run = running(100);
        crashTen(run).forEach(run::crashOrRestart);
        run.network().pass(3 * LARGE_TIMEOUT);
        assertThat(run.views()).allMatch(view -> view.health().isUp() && failed(view).isEmpty());
    }

    private static BusSimulation running(int size) {
        BusSimulation run = BusSimulation.ofMasters(size, size, LARGE_TIMEOUT, 1);
        run.network().pass(LARGE_TIMEOUT / 2);
        assertThat(run.views()).allMatch(view -> view.health().isUp());
        return run;
    }

    /// Returns when all other nodes have detected the crashes, or should have.
    private static List<String> crashTen(BusSimulation run) {
        List<String> crashed = run.nodes().keySet().stream().limit(10).toList();
        crashed.forEach(run::crashOrRestart);
        long deadline = run.network().now() + 2 * LARGE_TIMEOUT + 2000;
        while (run.network().now() < deadline && run.views().stream().anyMatch(view -> failed(view).size() < 10)) {
            run.network().pass(TICK);
        }
        return crashed;
    }

    private static List<String> failed(ClusterContext view) {
        return view.map().nodes().stream().filter(node -> node.is(NodeFlag.FAIL)).map(ClusterNode::ip).toList();
    }
}
