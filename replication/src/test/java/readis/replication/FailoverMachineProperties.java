package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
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
import readis.protocol.ReplyText;
import readis.replication.FailoverModel.Options;
import readis.replication.ReplicationAction.HoldWrites;

/// FAILOVER, REPLICAOF and ROLE against [FailoverModel]. The test plays the replicas and the new master.
@StatisticsReport(onFailureOnly = true)
class FailoverMachineProperties {

    private static final int PING_BYTES = ScriptedServer.resp("PING").length();

    /// An event that is impossible in the current state is skipped.
    enum Event {
        FAILOVER_ABORT, REPLICAOF_HOST_1, REPLICAOF_NO_ONE, WRITE, REPLICA_1_ACKS, REPLICA_2_ACKS, HALF_A_SECOND,
        HANDSHAKE, MASTER_CONTINUES, MASTER_SENDS_SNAPSHOT, MASTER_REFUSES
    }

    /// A server and its model.
    private static final class Trial {
        final ScriptedServer server = new ScriptedServer("repl-ping-replica-period 1");
        final FailoverModel model = new FailoverModel();

        void attachReplicas() {
            if (model.master.isEmpty() && model.acks.isEmpty()) {
                server.withReplica(1).withReplica(2).askFullSync(3);
                List.of("host1 7001", "host2 7002").forEach(replica -> model.acks.put(replica, model.offset));
            }
        }

        void take(Event event) {
            switch (event) {
                case FAILOVER_ABORT -> call("FAILOVER ABORT", model.abort());
                case REPLICAOF_HOST_1 -> call("REPLICAOF host1 7001", model.replicaOf(Optional.of("host1 7001")));
                case REPLICAOF_NO_ONE -> call("REPLICAOF NO ONE", model.replicaOf(Optional.empty()));
                case WRITE -> write();
                case REPLICA_1_ACKS -> acknowledge(1);
                case REPLICA_2_ACKS -> acknowledge(2);
                case HALF_A_SECOND -> passHalfASecond();
                case HANDSHAKE -> handshake();
                case MASTER_CONTINUES -> answerPsync("+CONTINUE\r\n", () -> model.masterAcceptsPsync(true));
                case MASTER_SENDS_SNAPSHOT -> answerPsync(ScriptedServer.FULLRESYNC, () -> model.masterAcceptsPsync(false));
                case MASTER_REFUSES -> answerPsync("-LOADING\r\n", model::masterRefusesPsync);
            }
        }

        void call(String command, String expected) {
            assertThat(ReplyText.of(server.call(command))).as(command).isEqualTo(expected);
        }

        private void write() {
            if (model.master.isEmpty() && model.failover.isEmpty()) {
                attachReplicas();
                server.write("SET k v");
                model.offset = server.offset();
            }
        }

        private void acknowledge(int id) {
            String replica = "host" + id + " 700" + id;
            if (model.acks.containsKey(replica)) {
                server.call(id, "REPLCONF ACK " + model.offset);
                model.acks.put(replica, model.offset);
            }
        }

        /// Once per second, a replica reconnects, and a master pings its replicas unless it waits for one to catch up.
        private void passHalfASecond() {
            server.clock.advance(Duration.ofMillis(500));
            server.replication.tick();
            boolean isFullSecond = server.clock.millis() % 1000 == 0;
            if (isFullSecond && model.link.equals("connect")) {
                model.link = "connecting";
            } else if (isFullSecond && model.master.isEmpty() && model.failover.isEmpty() && !model.acks.isEmpty()) {
                model.offset += PING_BYTES;
            }
            model.pass(500);
        }

        private void handshake() {
            if (model.link.equals("connecting")) {
                assertThat(server.handshake()).matches(
                        "PSYNC \\w{40} " + (model.offset + 1) + (model.failover.isPresent() ? " FAILOVER" : ""));
                model.link = "handshake";
            }
        }

        private void answerPsync(String answer, Runnable changeOfModel) {
            handshake();
            if (model.link.equals("handshake")) {
                server.masterSends(answer);
                changeOfModel.run();
            }
        }

        boolean areWritesPaused() {
            return server.actions.reversed().stream().filter(HoldWrites.class::isInstance).findFirst()
                    .equals(Optional.of(new HoldWrites(true)));
        }
    }

    /// Each step is an [Event], or the [Options] of a FAILOVER.
    @Property(tries = 400, edgeCases = EdgeCasesMode.NONE)
    @Law("REP-17")
    void repliesAndRoleMatchTheModel(@ForAll("steps") List<Object> steps) {
        Trial trial = new Trial();
        FailoverModel model = trial.model;
        trial.attachReplicas();
        for (Object step : steps) {
            boolean wasWaiting = model.failoverState().equals("waiting-for-sync");
            if (step instanceof Options options) {
                trial.call(options.toString(), model.failOver(options));
            } else {
                trial.take((Event) step);
            }
            model.pass(0);

            trial.call("ROLE", model.role());
            assertThat(trial.server.info("master_failover_state")).isEqualTo(model.failoverState());
            assertThat(trial.areWritesPaused()).as("writes are paused").isEqualTo(model.failover.isPresent());
            if (wasWaiting && step.equals(Event.HALF_A_SECOND)) {
                Coverage.require("a failover times out", model.failover.isEmpty(), 5);
                Coverage.require("a failover is forced", model.master.isPresent(), 3);
            }
        }
    }

    @Provide
    Arbitrary<List<Object>> steps() {
        Arbitrary<String> targets = Arbitraries.of("host1 7001", "host2 7002", "host2 7002", "host2 7002",
                FailoverModel.SYNCING_REPLICA, "host1 7002");
        Arbitrary<Options> failovers = Combinators.combine(targets.optional(0.7),
                Arbitraries.of(0, 500, 500, 501, 1500).optional(0.7), Arbitraries.of(false, true)).as(Options::new);
        Arbitrary<Object> steps = Arbitraries.frequencyOf(Tuple.of(3, failovers.asGeneric()),
                Tuple.of(3, Arbitraries.of(Event.WRITE, Event.HALF_A_SECOND).asGeneric()),
                Tuple.of(4, Arbitraries.of(Event.class).asGeneric()));
        return steps.list().ofMaxSize(60).withSizeDistribution(RandomDistribution.uniform());
    }
}
