package readis.judge;

import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import readis.judge.Swarm.Feature;

/// A family of runs, one per seed.
enum Scenario {
    FAILOVER(1, 12, written(ScriptWriter::failover)),
    BUDGETS(1, 3, written(ScriptWriter::budgets)),
    PARTITIONS(2, 30, written(ScriptWriter::partitions)),
    HANDOVER(2, 30, written(ScriptWriter::handover)),
    DUPLICATES(2, 18, written(ScriptWriter::duplicates)),
    TAKEOVERS(2, 210, seed -> Nemesis.plan(seed)),
    REELECTIONS(2, 30, Nemesis::reelections),
    POWER(3, 21, written(ScriptWriter::power)),
    TORN_WRITES(3, 9, written(ScriptWriter::tornWrites)),
    RIVALS(3, 18, written(ScriptWriter::rivals)),
    AMNESIA(3, 180, seed -> Nemesis.plan(seed, Feature.REBOOTS)),
    FORMER_LEADER(4, 12, written(ScriptWriter::formerLeader)),
    NEW_LEADER(4, 9, written(ScriptWriter::newLeader)),
    READS(4, 21, written(ScriptWriter::reads)),
    STALE_READS(4, 60, seed -> Nemesis.plan(seed, Feature.READS)),
    COMPACTION(5, 3, written(ScriptWriter::compaction)),
    SNAPSHOTS(5, 9, written(ScriptWriter::snapshots)),
    TORN_SNAPSHOTS(5, 30, written(ScriptWriter::tornSnapshots)),
    STALE_SNAPSHOTS(5, 90, Nemesis::staleSnapshots),

    REPEATS(1, 90, seed -> Nemesis.plan(seed, Feature.REPEATS)),
    SILENT_CLIENTS(2, 6, written(ScriptWriter::silentClients)),
    REPEATS_AND_RESTARTS(2, 45, seed -> Nemesis.plan(seed, Feature.REPEATS, Feature.REBOOTS, Feature.SNAPSHOTS)),
    BUSY_CLIENTS(3, 1, written(ScriptWriter::busyClients));

    final int task;
    /// How many seeds are graded.
    final int runs;
    @SuppressWarnings("ImmutableEnumChecker")
    private final LongFunction<Plan> plans;

    Scenario(int task, int runs, LongFunction<Plan> plans) {
        this.task = task;
        this.runs = runs;
        this.plans = plans;
    }

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    Plan plan(long seed) {
        return plans.apply(seed);
    }

    /// The graded runs. `seed` 1 selects the first ones, 2 the next ones, and so on.
    Stream<Plan> graded(long seed) {
        return LongStream.rangeClosed(1, runs).mapToObj(run -> plan((seed - 1) * runs + run));
    }

    private static LongFunction<Plan> written(Consumer<ScriptWriter> writing) {
        return seed -> {
            ScriptWriter writer = new ScriptWriter(seed);
            writing.accept(writer);
            return Plan.of(writer.script());
        };
    }
}
