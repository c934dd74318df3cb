package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.kit.Task;

/// Law CLU-6 on your class, under forced failovers at arbitrary times.
@Task(2)
class OneVoteProperties {

    /// @param hosts the nodes that receive CLUSTER FAILOVER FORCE simultaneously
    /// @param pause until the next order, in ms
    private record Order(Set<String> hosts, long pause) {
    }

    @Provide
    static Arbitrary<List<Order>> orders() {
        return Combinators.combine(Arbitraries.of("a", "d", "e", "f").set().ofMinSize(2),
                Arbitraries.longs().between(1, 10_000)).as(Order::new).list().ofMinSize(1).ofMaxSize(4);
    }

    @Provide
    static Arbitrary<ClusterScenario> scenarios() {
        return ClusterScenario.scenarios();
    }

    @Property(tries = 30)
    void alsoUnderCrashesAndPartitions(@ForAll("scenarios") ClusterScenario scenario) {
        BusSimulation run = BusSimulation.ofSix(scenario.seed());
        Map<Long, Set<String>> masters = run.recordOwners(0);
        scenario.play(run);
        assertThat(masters.values()).as("the masters of each epoch").allMatch(hosts -> hosts.size() == 1);
    }

    @Property(tries = 30)
    void anEpochHasOneMaster(@ForAll long seed, @ForAll("orders") List<Order> orders) {
        SixNodes cluster = new SixNodes(seed);
        for (Order order : orders) {
            cluster.forceFailover(order.hosts().toArray(String[]::new));
            cluster.pass(order.pause());
        }
        cluster.pass(1000);
        assertThat(cluster.masters().values()).as("the masters of each epoch").allMatch(hosts -> hosts.size() == 1);
    }
}
