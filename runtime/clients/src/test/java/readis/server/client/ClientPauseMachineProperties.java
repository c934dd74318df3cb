package readis.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;
import readis.storage.HandClock;

/// Compares [ClientPause] with a model that counts the remaining milliseconds down.
class ClientPauseMachineProperties {

    enum Step { PAUSE_WRITES, PAUSE_ALL, UNPAUSE, FAILOVER_STARTS, FAILOVER_ENDS, TICK, READ, WRITE }

    @Property
    @Law("SRV-8")
    void aRequestWaitsExactlyWhileAPauseCoversIt(@ForAll @Size(max = 30) List<Step> steps) {
        Run run = new Run();
        for (Step step : steps) {
            run.apply(step);
            run.retryReleased();
        }
        Statistics.label("released").collect(run.released > 0)
                .coverage(coverage -> coverage.check(true).percentage(percent -> percent > 10));
    }

    private static final class Run {
        private final HandClock clock = new HandClock();
        private final ClientPause pause = new ClientPause(clock);
        /// For each waiting client, whether its request writes.
        private final Map<Long, Boolean> waiting = new HashMap<>();
        private long remaining;
        private boolean coversReads;
        private boolean failover;
        private long lastId;
        private int released;

        void apply(Step step) {
            switch (step) {
                case PAUSE_WRITES -> begin(2, ClientPause.Scope.WRITE);
                case PAUSE_ALL -> begin(1, ClientPause.Scope.ALL);
                case UNPAUSE -> {
                    pause.end();
                    remaining = 0;
                }
                case FAILOVER_STARTS, FAILOVER_ENDS -> {
                    failover = step == Step.FAILOVER_STARTS;
                    pause.holdWrites(ClientPause.Holder.FAILOVER, failover);
                }
                case TICK -> {
                    clock.advance(Duration.ofMillis(1));
                    remaining--;
                }
                case READ, WRITE -> request(++lastId, step == Step.WRITE);
            }
        }

        private void begin(long millis, ClientPause.Scope scope) {
            pause.begin(millis, scope);
            coversReads = covers(false) || scope == ClientPause.Scope.ALL;
            remaining = Math.max(remaining, millis);
        }

        private boolean covers(boolean writes) {
            return writes ? failover || remaining > 0 : coversReads && remaining > 0;
        }

        private void request(long id, boolean writes) {
            assertThat(pause.check(new Session(id, true), writes))
                    .isEqualTo(covers(writes) ? Gate.Verdict.POSTPONE : Gate.Verdict.PASS);
            if (covers(writes)) {
                waiting.put(id, writes);
            }
        }

        void retryReleased() {
            List<Long> ids = pause.release();
            assertThat(ids).as("the IDs of the released clients").isSorted();
            ids.forEach(id -> request(id, waiting.remove(id)));
            released += ids.size();
            assertThat(waiting.values()).allMatch(this::covers);
        }
    }

    @Example
    void eachHolderEndsOnlyItsOwnPause() {
        ClientPause pause = new ClientPause(new TestClock());
        pause.holdWrites(ClientPause.Holder.FAILOVER, true);
        pause.holdWrites(ClientPause.Holder.SHUTDOWN, true);
        pause.holdWrites(ClientPause.Holder.FAILOVER, false);
        assertThat(ClientPause.Holder.values()).filteredOn(pause::isHeldBy).containsExactly(ClientPause.Holder.SHUTDOWN);
        assertThat(pause.isOn()).isTrue();
    }

    @Example
    void aClockThatIsSetBackMovesTheEndOfAPause() {
        ClientPause pause = new ClientPause(new TestClock());
        pause.begin(100, ClientPause.Scope.WRITE);

        pause.shiftEnd(-30);
        assertThat(pause.remainingMillis()).as("the milliseconds that remain").isEqualTo(70);

        pause.end();
        assertThat(pause.remainingMillis()).as("the milliseconds that remain after UNPAUSE").isZero();
    }
}
