package readis.replication;

import static readis.replication.Operation.CUT;
import static readis.replication.Operation.FAIL_LOAD;
import static readis.replication.Operation.FAIL_SNAPSHOT;
import static readis.replication.Operation.FAIL_STORE;
import static readis.replication.Operation.ISOLATE;
import static readis.replication.Operation.LARGE_WRITE;
import static readis.replication.Operation.PAUSE;
import static readis.replication.Operation.POSTPONE_SNAPSHOT;
import static readis.replication.Operation.PROMOTE;
import static readis.replication.Operation.REFUSE_SNAPSHOT;
import static readis.replication.Operation.SAVE;
import static readis.replication.Operation.SETTLE;
import static readis.replication.Operation.SLOW_DOWN;
import static readis.replication.Operation.TAKE_OVER;
import static readis.replication.Operation.TRANSACTION;
import static readis.replication.Operation.UNTIL_LOADING;
import static readis.replication.Operation.UNTIL_RECEIVED;
import static readis.replication.Operation.UNTIL_TRANSFERRING;
import static readis.replication.Operation.WAIT_100_MS;
import static readis.replication.Operation.WAIT_10_SECONDS;
import static readis.replication.Operation.WAIT_2_SECONDS;
import static readis.replication.Operation.WRITE;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tuple;
import readis.replication.Operation.Kind;
import readis.replication.Operation.Step;

/// [Operations][Operation] on three servers, which [ScheduleRun] plays. Unlike in a [Scenario], any server can fail or
/// become a master.
///
/// @param timing seeds the delays, IDs and packet sizes
/// @param masterOfC `a` or `b`; at the start, `b` is a replica of `a`
record Schedule(int timing, String masterOfC, boolean isDiskless, List<Step> steps) {

    static final List<String> SERVERS = List.of("a", "b", "c");

    /// Each list takes `b` from a working link into a state that random steps rarely reach.
    private static final List<List<Operation>> SITUATIONS = List.of(
            List.of(CUT, LARGE_WRITE),
            List.of(CUT, LARGE_WRITE, UNTIL_TRANSFERRING),
            List.of(CUT, LARGE_WRITE, UNTIL_RECEIVED),
            List.of(CUT, LARGE_WRITE, UNTIL_LOADING),
            List.of(FAIL_LOAD, CUT, LARGE_WRITE, UNTIL_LOADING, ISOLATE, WAIT_2_SECONDS),
            List.of(PAUSE, TRANSACTION, WAIT_100_MS),
            List.of(ISOLATE, CUT, WAIT_10_SECONDS),
            List.of(PROMOTE, WAIT_100_MS),
            List.of(CUT, LARGE_WRITE, UNTIL_LOADING, PROMOTE, SETTLE),
            List.of(TAKE_OVER, WRITE, SETTLE, SAVE, WRITE, SETTLE));

    /// These wait for a full sync, so they are tried only in the first situation, in which one is about to begin.
    private static final Set<Operation> SNAPSHOT_FAULTS =
            Set.of(SLOW_DOWN, POSTPONE_SNAPSHOT, REFUSE_SNAPSHOT, FAIL_SNAPSHOT, FAIL_STORE, FAIL_LOAD);

    /// Every fault, restart and change of role, on every server, in each of the [#SITUATIONS].
    static Arbitrary<Schedule> enumerated() {
        List<Schedule> schedules = new ArrayList<>();
        for (List<Operation> situation : SITUATIONS) {
            for (Step step : Operation.stepsOf(Kind.FAULT, Kind.RESTART, Kind.FOLLOW, Kind.PROMOTION)) {
                if (SNAPSHOT_FAULTS.contains(step.operation()) && !situation.equals(SITUATIONS.getFirst())) {
                    continue;
                }
                List<Step> steps = new ArrayList<>();
                Stream.of(SETTLE, WRITE, SETTLE).forEach(operation -> steps.add(operation.on("b")));
                situation.forEach(operation -> steps.add(operation.on("b")));
                steps.addAll(List.of(WRITE.on("b"), step));
                // Siblings can join each other's file. Random schedules also have the other two combinations.
                schedules.add(new Schedule(schedules.size(), "a", false, steps));
                schedules.add(new Schedule(schedules.size(), "b", true, steps));
            }
        }
        return Arbitraries.of(schedules);
    }

    /// Each schedule draws from only some kinds of operation, because a full sync erases the effects of earlier faults.
    static Arbitrary<Schedule> random() {
        return Arbitraries.oneOf(randomWith(Kind.FAULT), randomWith(Kind.FAULT, Kind.RESTART), withPromotions(),
                randomWith(Kind.RESTART, Kind.FOLLOW, Kind.PROMOTION));
    }

    static Arbitrary<Schedule> withPromotions() {
        return Arbitraries.oneOf(randomWith(Kind.FOLLOW, Kind.PROMOTION),
                randomWith(Kind.FAULT, Kind.RESTART, Kind.FOLLOW, Kind.PROMOTION));
    }

    private static Arbitrary<Schedule> randomWith(Kind... kinds) {
        List<Arbitrary<? extends Step>> disruptions = new ArrayList<>();
        Stream.of(kinds).forEach(kind -> disruptions.add(Arbitraries.of(Operation.stepsOf(kind))));
        Arbitrary<Step> steps = Arbitraries.frequencyOf(
                Tuple.of(5, Arbitraries.of(Operation.stepsOf(Kind.WRITE))),
                Tuple.of(2, Arbitraries.of(Operation.stepsOf(Kind.TIME))),
                Tuple.of(3, Arbitraries.of(SETTLE.on("a"), WAIT_100_MS.on("a"))),
                Tuple.of(1, Arbitraries.of(CUT.steps().toList())),
                Tuple.of(5, Arbitraries.oneOf(disruptions)));
        return Combinators.combine(Arbitraries.integers().between(0, 999), Arbitraries.of("a", "b"),
                Arbitraries.of(false, true), steps.list().ofMaxSize(40).withSizeDistribution(RandomDistribution.uniform()))
                .as(Schedule::new).withoutEdgeCases();
    }

    boolean hasPromotion() {
        return steps.stream().anyMatch(step -> step.operation().kind() == Kind.PROMOTION);
    }

    @Override
    public String toString() {
        return "b replicates a, and c replicates %s; as masters, a, b and c write to databases 1, 2 and 3\n"
                .formatted(masterOfC)
                + String.join(", ", ScheduleRun.SETTINGS) + (isDiskless ? "; diskless sync\n" : "; sync by file\n")
                + steps.stream().map(Step::toString).collect(Collectors.joining("\n"));
    }
}
