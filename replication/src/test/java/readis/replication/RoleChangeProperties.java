package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;

/// Three servers whose roles change at arbitrary moments, including split brain and cycles of replicas.
@StatisticsReport(onFailureOnly = true)
class RoleChangeProperties {

    private static final List<String> SERVERS = List.of("a", "b", "c");

    enum Operation { WRITE, PROMOTE, FOLLOW_NEXT, FOLLOW_PREVIOUS, CUT, RESTART }

    /// An operation on one server, and the time until the next step.
    record Step(String server, Operation operation, int millis) {
    }

    /// The model maps each position that any server ever claimed to the data that it had then.
    @Property(tries = 400, edgeCases = EdgeCasesMode.NONE)
    @Law("REP-9")
    void equalPositionsMeanEqualData(@ForAll long seed, @ForAll boolean isDiskless, @ForAll("steps") List<Step> steps) {
        Scenario.Run run = new Scenario.Run(new Scenario(seed, isDiskless, List.of()));
        Map<String, List<String>> model = new HashMap<>();
        run.network().afterEach(() -> SERVERS.forEach(name -> run.server(name).position().ifPresent(position -> {
            List<String> data = run.server(name).writes();
            List<String> expected = model.computeIfAbsent(position.id() + ":" + position.offset(), _ -> List.copyOf(data));
            if (!data.equals(expected)) {
                throw new AssertionError("%s has %s at %s, which stood for %s".formatted(name, data, position, expected));
            }
        })));
        for (Step step : steps) {
            take(run, step);
            run.network().pass(step.millis());
        }
        run.server("a").promote();
        List.of("b", "c").forEach(name -> run.server(name).follow("a"));
        run.settle();
        SERVERS.forEach(name -> assertThat(run.server(name).writes()).as(name).isEqualTo(run.server("a").writes()));
        Coverage.require("partial resync", run.partialResyncs() > 0, 20);
    }

    @Property(tries = 400, edgeCases = EdgeCasesMode.NONE)
    @Law("REP-10")
    void onlyClientsChangeAMastersData(@ForAll long seed, @ForAll boolean isDiskless, @ForAll("steps") List<Step> steps) {
        Scenario.Run run = new Scenario.Run(new Scenario(seed, isDiskless, List.of()));
        boolean promotedMidSync = false;
        for (Step step : steps) {
            promotedMidSync |= step.operation() == Operation.PROMOTE
                    && run.server(step.server()).node().replicaRole().link() instanceof MasterLink.Received;
            take(run, step);
            Map<String, List<String>> masters = SERVERS.stream().filter(name -> run.server(name).takesWrites())
                    .collect(Collectors.toMap(name -> name, name -> List.copyOf(run.server(name).writes())));
            run.network().pass(step.millis());
            masters.forEach((name, before) -> assertThat(run.server(name).writes()).as(name).isEqualTo(before));
        }
        Coverage.require("promoted with a complete snapshot pending", promotedMidSync, 1);
    }

    private static void take(Scenario.Run run, Step step) {
        SimulatedServer server = run.server(step.server());
        int index = SERVERS.indexOf(step.server());
        switch (step.operation()) {
            case WRITE -> SERVERS.stream().map(run::server).filter(SimulatedServer::takesWrites)
                    .forEach(master -> master.write(index, run.words(1)));
            case PROMOTE -> server.promote();
            case FOLLOW_NEXT -> server.follow(SERVERS.get((index + 1) % 3));
            case FOLLOW_PREVIOUS -> server.follow(SERVERS.get((index + 2) % 3));
            case CUT -> run.network().cut(step.server());
            case RESTART -> run.restartFromSnapshot(step.server());
        }
    }

    @Provide
    Arbitrary<List<Step>> steps() {
        Arbitrary<Operation> operations = Arbitraries.frequencyOf(Tuple.of(1, Arbitraries.just(Operation.WRITE)),
                Tuple.of(3, Arbitraries.of(Operation.class)));
        return Combinators.combine(Arbitraries.of(SERVERS), operations, Arbitraries.of(0, 30, 300, 1000, 2500, 6000))
                .as(Step::new).list().ofMaxSize(60).withSizeDistribution(RandomDistribution.uniform());
    }
}
