package readis.cluster;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tuple;

/// A sequence of faults and operator commands for [BusSimulation#ofSix].
///
/// @param seed decides message delays and every random choice of the nodes
record ClusterScenario(long seed, List<Step> steps) {

    enum Action { PARTITION, HEAL, FORCE_FAILOVER, CRASH_OR_RESTART }

    /// @param pause the milliseconds until the next step
    record Step(Action action, List<String> hosts, long pause) {

        @Override
        public String toString() {
            String names = String.join(" ", hosts);
            String event = switch (action) {
                case PARTITION -> "isolate " + names;
                case HEAL -> "heal";
                case FORCE_FAILOVER -> names + "> CLUSTER FAILOVER FORCE";
                case CRASH_OR_RESTART -> "crash, or restart if crashed: " + names;
            };
            return event + "; wait " + pause + " ms";
        }
    }

    /// Favors the faults that lead to an election, and pauses that end before, during and after one.
    static Arbitrary<ClusterScenario> scenarios() {
        Arbitrary<Step> steps = Arbitraries.frequencyOf(
                Tuple.of(2, steps(Action.PARTITION, "a", "b", "a d", "b d", "c e", "a d e", "d")),
                Tuple.of(2, steps(Action.HEAL, "")),
                Tuple.of(3, steps(Action.FORCE_FAILOVER, "a d e", "d e", "d", "b f")),
                Tuple.of(3, steps(Action.CRASH_OR_RESTART, "a", "b", "c c", "b b", "d", "e")));
        // A smaller seed is no simpler, so it is not shrunk.
        return Combinators.combine(Arbitraries.randomValue(Random::nextLong),
                steps.list().ofMaxSize(9).withSizeDistribution(RandomDistribution.uniform())).as(ClusterScenario::new)
                .withoutEdgeCases();
    }

    private static Arbitrary<Step> steps(Action action, String... groups) {
        return Combinators.combine(Arbitraries.of(groups), Arbitraries.of(30L, 500L, 3500L, 7000L, 10_000L))
                .as((hosts, pause) -> new Step(action, List.of(hosts.split(" ")), pause));
    }

    @Override
    public String toString() {
        return "start " + BusSimulation.SIX + steps.stream().map(step -> "\n" + step).collect(Collectors.joining());
    }

    void play(BusSimulation run) {
        for (Step step : steps) {
            switch (step.action()) {
                case PARTITION -> run.network().split(Set.copyOf(step.hosts()));
                case HEAL -> run.network().heal();
                case FORCE_FAILOVER -> step.hosts().stream().filter(run.nodes()::containsKey).map(run.nodes()::get)
                        .forEach(BusNode::forceFailover);
                case CRASH_OR_RESTART -> step.hosts().forEach(run::crashOrRestart);
            }
            run.network().pass(step.pause());
        }
    }
}
