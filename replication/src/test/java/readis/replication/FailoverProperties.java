package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.replication.Scenario.Step;

/// What FAILOVER promises, and what its two exceptions cost.
@StatisticsReport(onFailureOnly = true)
class FailoverProperties {

    private static final List<String> SERVERS = List.of("a", "b", "c");

    /// FAILOVER starts after `before`, and runs during `faults`. Clients write to any server that accepts writes.
    ///
    /// @param timeout of FAILOVER, in ms
    record Handover(Scenario before, Optional<String> target, OptionalLong timeout, List<Step> faults) {
        @Override
        public String toString() {
            return before + "\nthe replicas catch up\nwrite to database 0\na> FAILOVER"
                    + target.map(host -> " TO " + host + " 6379").orElse("")
                    + (timeout.isPresent() ? " TIMEOUT " + timeout.getAsLong() : "") + "\n" + Scenario.describe(faults);
        }
    }

    @Property(tries = 300, edgeCases = EdgeCasesMode.NONE)
    @Law("REP-8")
    void noWriteIsLostAndAtMostOneServerAcceptsWrites(@ForAll("handovers") Handover handover) {
        Scenario.Run run = new Scenario.Run(handover.before());
        handover.before().steps().forEach(run::take);
        run.settle();
        List<String> expected = new ArrayList<>(run.server("a").writes());
        run.network().afterEach(() -> assertThat(writers(run)).hasSizeLessThan(2));
        write(run, new Step.Write(0, 1), expected);
        run.server("a").failOver(handover.target(), handover.timeout());
        for (Step step : handover.faults()) {
            if (step instanceof Step.Write write) {
                write(run, write, expected);
            } else {
                run.take(step);
            }
        }
        run.settle();
        for (String server : SERVERS) {
            assertThat(run.server(server).writes()).as(server).isEqualTo(expected);
        }
        Coverage.require("completed", !run.server("a").node().isMaster(), 30);
        Coverage.require("timed out", run.server("a").node().isMaster(), 3);
    }

    /// The timeout passes while `b` lacks a write. Only a replica that has the write may take over.
    @Property
    @Law("REP-8")
    void aTimeoutLosesNoWrite(@ForAll boolean namesTarget, @ForAll boolean hasCaughtUpSibling) {
        Scenario.Run run = quiet(5);
        run.server("c").follow(hasCaughtUpSibling ? "a" : "b");
        run.settle();
        run.network().isolate("b");
        run.server("a").write(0, "acknowledged");
        run.server("a").failOver(namesTarget ? Optional.of("b") : Optional.empty(), OptionalLong.of(2000));
        run.network().pass(3000);
        run.network().cut("b");
        run.settle();
        assertThat(writers(run).getFirst().writes())
                .as("the master's data after FAILOVER%s TIMEOUT 2000, while b lags", namesTarget ? " TO b 6379" : "")
                .isEqualTo(List.of("0 acknowledged"));
    }

    private static List<SimulatedServer> writers(Scenario.Run run) {
        return SERVERS.stream().map(run::server).filter(SimulatedServer::takesWrites).toList();
    }

    private static void write(Scenario.Run run, Step.Write write, List<String> expected) {
        Optional<SimulatedServer> writer = writers(run).stream().findFirst();
        writer.ifPresent(server -> {
            int before = server.writes().size();
            server.write(write.database(), run.words(write.count()));
            expected.addAll(server.writes().subList(before, server.writes().size()));
        });
    }

    private static Scenario.Run quiet(long seed) {
        Scenario.Run run = new Scenario.Run(new Scenario(seed, true, List.of()));
        run.settle();
        return run;
    }

    @Example
    void theReplicaThatHasEverythingTakesOver() {
        Scenario.Run run = quiet(1);
        run.server("a").write(0, "one");
        run.server("a").failOver(OptionalLong.empty());
        assertThat(writers(run)).isEmpty();
        run.network().pass(3000);
        assertThat(writers(run)).containsExactly(run.server("b"));
        assertThat(run.server("b").node().masterRole().requests().full()).isOne();
        assertThat(run.server("a").node().replicaRole().state()).isEqualTo(LinkState.CONNECTED);
    }

    /// The run in which FORCE loses a write: the replica never gets it.
    @Example
    void forceLosesWhatTheReplicaLacks() {
        Scenario.Run run = quiet(3);
        run.server("a").write(0, "known");
        run.network().pass(2000);
        run.network().isolate("b");
        run.server("a").write(0, "lost");
        run.server("a").forceFailover("b", 100);
        run.network().pass(1000);
        run.network().cut("b");
        run.settle();
        assertThat(writers(run)).containsExactly(run.server("b"));
        assertThat(run.server("a").writes()).containsExactly("0 known");
    }

    /// ABORT leaves two masters if the target's acceptance is still in flight.
    @Example
    void anAbortThatComesTooLateLeavesTwoMasters() {
        Scenario.Run run = quiet(4);
        run.server("a").failOver(OptionalLong.empty());
        for (int i = 0; i < 3000 && !run.server("b").takesWrites(); i++) {
            run.network().pass(1);
        }
        run.network().isolate("a");
        run.server("a").abortFailover();
        assertThat(writers(run)).containsExactly(run.server("a"), run.server("b"));
    }

    @Provide
    Arbitrary<Handover> handovers() {
        Arbitrary<Step> faults = Arbitraries.oneOf(
                Combinators.combine(Arbitraries.integers().between(0, 2), Arbitraries.integers().between(1, 3))
                        .as(Step.Write::new),
                Arbitraries.longs().between(1, 3000).map(Step.Pass::new),
                Arbitraries.integers().between(1, 300).map(Step.CutAfter::new),
                Arbitraries.of(SERVERS).map(Step.Cut::new),
                Arbitraries.of(SERVERS).map(Step.Isolate::new),
                Arbitraries.just(new Step.Heal()));
        Arbitrary<OptionalLong> timeouts = Arbitraries.longs().between(1, 5000).optional(0.5)
                .map(timeout -> timeout.map(OptionalLong::of).orElse(OptionalLong.empty()));
        Arbitrary<Optional<String>> targets = Arbitraries.just("b").optional(0.5);
        return Combinators.combine(Scenario.scenarios(), targets, timeouts, faults.list().ofMaxSize(15))
                .as(Handover::new);
    }
}
