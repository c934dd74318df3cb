package readis.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.server.persistence.OrderRecord.Order;

/// [ChangeCounts] against a model that counts nothing: each file is the set of the changes that it contains.
class ChangeCountsMachineProperties {

    /// The starts that are not refused.
    enum Start {
        SAME_DATA(Order.NEITHER, false),
        SAME_DATA_WITH_AOF(Order.NEITHER, true),
        FROM_NEWER_SNAPSHOT(Order.SNAPSHOT_NEWER, false),
        FROM_NEWER_AOF(Order.AOF_NEWER, true);

        private final Order found;
        private final boolean isAofOn;

        Start(Order found, boolean isAofOn) {
            this.found = found;
            this.isAofOn = isAofOn;
        }
    }

    /// A FORK begins the background work that the next SAVE or REWRITE ends. Without one, these take no time.
    enum Step { WRITE, FULL_SYNC, FORK, SAVE, REWRITE, AOF_ON, AOF_OFF }

    /// The steps after which the server records the order.
    private static final Set<Step> RECORDED = Set.of(Step.SAVE, Step.REWRITE, Step.AOF_ON, Step.AOF_OFF);

    @Property
    @Law("SRV-52")
    void aFileIsNewerIfItHasAChangeThatTheOtherLacks(@ForAll Start start, @ForAll @Size(max = 12) List<Step> steps) {
        Model model = new Model(start);
        assertThat(model.counts.order()).as("the order at the start").isEqualTo(model.order());
        for (Step step : steps) {
            model.run(step);
            if (RECORDED.contains(step)) {
                assertThat(model.counts.order()).as("the order after %s", step).isEqualTo(model.order());
            }
        }
        Statistics.collect(model.order());
        Statistics.coverage(coverage -> List.of(Order.values()).forEach(order -> coverage.check(order).count(n -> n > 0)));
    }

    /// The data set at one moment, and the server's count of writes then.
    private record Moment(Set<String> changes, long writes) {
    }

    /// Runs each step on the sets, and reports it to the counts as the server would.
    private static final class Model {

        private static final String EARLIER = "a write of the last run";

        private final ChangeCounts counts;
        private final Set<String> memory = new HashSet<>(Set.of(EARLIER));
        private Set<String> snapshot;
        private Set<String> aof;
        /// What the AOF had when it was last on.
        private Set<String> logged;
        private Optional<Moment> fork = Optional.empty();
        private long writes;
        private boolean isAofOn;

        Model(Start start) {
            counts = new ChangeCounts(writes, start.found, start.isAofOn);
            isAofOn = start.isAofOn;
            snapshot = start.found == Order.AOF_NEWER ? Set.of() : Set.of(EARLIER);
            aof = start.found == Order.SNAPSHOT_NEWER ? Set.of() : Set.of(EARLIER);
            logged = aof;
        }

        void run(Step step) {
            switch (step) {
                case WRITE -> {
                    writes++;
                    memory.add("write " + writes);
                }
                case FULL_SYNC -> {
                    fork = Optional.empty();
                    memory.add("data set " + memory.size());
                    counts.dataReplaced();
                }
                case FORK -> fork = Optional.of(now());
                case SAVE -> {
                    Moment saved = endFork();
                    snapshot = saved.changes();
                    counts.snapshotSaved(saved.writes(), writes, isAofOn);
                }
                case REWRITE -> rewrite();
                case AOF_ON -> {
                    isAofOn = true;
                    rewrite();
                }
                case AOF_OFF -> {
                    if (isAofOn) {
                        fork = Optional.empty();
                        isAofOn = false;
                        counts.aofCompleted(writes, true, false);
                    }
                }
            }
            if (isAofOn) {
                aof = Set.copyOf(memory);
                logged = aof;
            }
        }

        /// An AOF that is on also keeps the writes that came during its rewrite.
        private void rewrite() {
            Moment base = endFork();
            aof = base.changes();
            counts.aofCompleted(isAofOn ? writes : base.writes(), isAofOn, isAofOn);
        }

        private Moment now() {
            return new Moment(Set.copyOf(memory), writes);
        }

        private Moment endFork() {
            Moment begun = fork.orElseGet(this::now);
            fork = Optional.empty();
            return begun;
        }

        Order order() {
            if (!snapshot.containsAll(logged)) {
                return Order.AOF_NEWER;
            }
            if (!aof.containsAll(snapshot)) {
                return Order.SNAPSHOT_NEWER;
            }
            return isAofOn ? Order.LOGGING : Order.NEITHER;
        }
    }
}
