package readis.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import readis.sentinel.FailoverState.AwaitingPromotion;
import readis.sentinel.FailoverState.Electing;
import readis.sentinel.FailoverState.Idle;
import readis.sentinel.FailoverState.Promoting;
import readis.sentinel.FailoverState.ReconfiguringReplicas;
import readis.sentinel.FailoverState.SelectingReplica;

/// The steps of a failover by a single sentinel: master `a`, replicas `b` (preferred), `c` and `d`.
class FailoverTest {

    private final ScriptedSentinel sentinel = new ScriptedSentinel(1, "known-replica m b 6379", "known-replica m c 6379",
            "known-replica m d 6379", "client-reconfig-script m move.sh");

    FailoverTest() {
        sentinel.stub("b").replicates("a", "slave_priority:1");
        sentinel.stub("c").replicates("a", "");
        sentinel.stub("d").replicates("a", "");
        sentinel.pass(100);
    }

    private void promote() {
        sentinel.kill("a");
        sentinel.await("+failover-state-wait-promotion");
        assertThat(sentinel.masterAddress()).isEqualTo("a 6379");
        sentinel.stub("b").info("role:master");
        assertThat(sentinel.await("+promoted-slave")).isLessThanOrEqualTo(1100);
    }

    @Test
    void publishesRedisEventsInOrder() {
        promote();
        sentinel.stub("c").replicates("b", "");
        sentinel.stub("d").replicates("b", "");
        sentinel.await("+switch-master m a 6379 b 6379");
        assertThat(sentinel.events).map(event -> event.substring(0, event.indexOf(' '))).containsExactly("+monitor",
                "+sdown", "+odown", "+new-epoch", "+try-failover", "+vote-for-leader", "+elected-leader",
                "+failover-state-select-slave", "+selected-slave", "+failover-state-send-slaveof-noone",
                "+failover-state-wait-promotion", "-role-change", "+promoted-slave", "+failover-state-reconf-slaves",
                "+slave-reconf-sent", "+slave-reconf-inprog", "+slave-reconf-done",
                "+slave-reconf-sent", "+slave-reconf-inprog", "+slave-reconf-done",
                "+failover-end", "+switch-master", "+slave", "+slave", "+slave");
        assertThat(sentinel.stub("b").requests).containsSequence("MULTI", "SLAVEOF NO ONE", "CONFIG REWRITE",
                "CLIENT KILL TYPE normal", "CLIENT KILL TYPE pubsub", "EXEC");
        sentinel.pass(1000);
        assertThat(sentinel.events("+sdown master")).hasSize(1);
    }

    @Test
    void thePromotionIsSavedAndAnnouncedAtOnce() {
        promote();
        assertThat(sentinel.process.file()).contains("monitor m b 6379 1", "config-epoch m 1", "known-replica m a 6379");
        sentinel.pass(100);
        assertThat(sentinel.stub("c").received("PUBLISH").getLast()).endsWith(",1,m,b,6379,1");
        assertThat(sentinel.actions(SentinelAction.RunScript.class).getFirst().command())
                .containsExactly("move.sh", "m", "leader", "start", "a", "6379", "b", "6379");
    }

    @Test
    void parallelSyncsLimitsReconfigurationUntilTheTimeout() {
        promote();
        sentinel.stub("c").replicates("b", "master_link_status:down");
        sentinel.pass(20_000);
        assertThat(sentinel.run("SENTINEL REPLICAS m"))
                .containsSubsequence("flags=slave,promoted ", "flags=slave,reconf_inprog ", "flags=slave ");
        assertThat(sentinel.await("+failover-end-for-timeout")).isEqualTo(100);
        assertThat(sentinel.stub("d").received("SLAVEOF")).containsExactly("SLAVEOF b 6379");
        assertThat(sentinel.events).contains("+failover-end master m a 6379", "+switch-master m a 6379 b 6379");
    }

    @Test
    void aSecondFailoverStartsAsSoonAsTheNewMasterIsDown() {
        promote();
        List.of("c", "d").forEach(host -> sentinel.stub(host).replicates("b", ""));
        sentinel.await("+switch-master");
        sentinel.kill("b");
        sentinel.await("+odown master m b");
        assertThat(sentinel.events).contains("+new-epoch 2", "+try-failover master m b 6379");
    }

    @Test
    void replicasThatAreDownOrDoNotSwitchAreSkipped() {
        sentinel.kill("c");
        promote();
        sentinel.await("+slave-reconf-sent slave d");
        assertThat(sentinel.await("-slave-reconf-sent-timeout")).isEqualTo(10_100);
        assertThat(sentinel.events("+switch-master")).hasSize(1);
    }

    @Test
    void doesNotEndWhileThePromotedReplicaIsDown() {
        promote();
        sentinel.kill("b");
        sentinel.pass(30_000);
        assertThat(sentinel.run("SENTINEL MASTER m")).contains("failover-state=reconf_slaves", "s-down-time", "o-down-time");
    }

    @Test
    void aNewerConfigurationEndsTheFailoverEvenWithTheOldAddress() {
        promote();
        sentinel.hello("y", 2, "a", 2);
        assertThat(sentinel.process.file()).contains("monitor m a 6379 1", "config-epoch m 2", "known-replica m b 6379");
        assertThat(sentinel.run("SENTINEL PENDING-SCRIPTS")).contains("move.sh m observer start");
    }

    @Test
    void aForcedFailoverNeedsNoVotesAndAbortsIfThePromotionIsNotConfirmed() {
        sentinel.hello("y", 0, "a", 0);
        assertThat(sentinel.run("SENTINEL FAILOVER m")).isEqualTo("OK");
        for (String state : List.of("wait_start", "select_slave", "send_slaveof_noone", "wait_promotion")) {
            assertThat(sentinel.run("SENTINEL MASTER m"))
                    .contains("flags=master,failover_in_progress,force_failover ", "failover-state=" + state);
            sentinel.pass(100);
        }
        assertThat(sentinel.await("-failover-abort-slave-timeout")).isEqualTo(20_000);
        assertThat(sentinel.run("SENTINEL MASTER m")).contains("flags=master ", "config-epoch=0");
    }

    @Test
    void abortsIfTheSelectedReplicaIsUnreachableOrNoneIsLeft() {
        sentinel.kill("a");
        sentinel.await("+selected-slave");
        List.of("b", "c", "d").forEach(sentinel::kill);
        assertThat(sentinel.await("-failover-abort-slave-timeout")).isEqualTo(20_100);
        sentinel.await("-failover-abort-no-good-slave");
        assertThat(sentinel.run("SENTINEL FAILOVER m")).startsWith("NOGOODSLAVE");
    }

    @Test
    void strayServersAreCorrectedAfterAGracePeriod() {
        sentinel.run("SENTINEL DEBUG info-period 99");
        sentinel.pass(30_000);
        sentinel.stub("b").info("role:master");
        sentinel.stub("c").replicates("b", "");
        sentinel.pass(100);
        assertThat(sentinel.await("+convert-to-slave slave b")).isEqualTo(8100);
        assertThat(sentinel.await("+fix-slave-config slave c")).isEqualTo(20_100 - 8100);
        assertThat(sentinel.stub("c").received("SLAVEOF")).containsExactly("SLAVEOF a 6379");
        assertThat(sentinel.stub("d").received("SLAVEOF")).isEmpty();
    }

    @Test
    void noServerIsCorrectedInTiltMode() {
        sentinel.now += 5000;
        sentinel.stub("b").info("role:master");
        sentinel.await("-tilt");
        assertThat(sentinel.stub("b").received("SLAVEOF")).isEmpty();
    }

    @Test
    void noServerIsPointedAtAMasterThatIsDown() {
        sentinel.run("SENTINEL SET m quorum 2");
        sentinel.kill("a");
        sentinel.stub("b").info("role:master");
        sentinel.pass(60_000);
        assertThat(sentinel.stub("b").received("SLAVEOF")).isEmpty();
    }

    @Test
    void simulatesCrashesOnRequest() {
        assertThat(sentinel.run("SENTINEL SIMULATE-FAILURE crash-after-promotion")).isEqualTo("OK");
        sentinel.run("SENTINEL SIMULATE-FAILURE crash-after-election");
        assertThat(sentinel.info()).contains("simulate_failure_flags:1");
        sentinel.run("SENTINEL SIMULATE-FAILURE crash-after-election crash-after-promotion");
        promote();
        assertThat(sentinel.actions(SentinelAction.Crash.class)).hasSize(2);
    }

    @Test
    void onlyTheTransitionsOfTheDiagramAreLegal() {
        MonitoredReplica replica = sentinel.master().replicas().iterator().next();
        List<FailoverState> states = List.of(new Idle(), new Electing(1), new SelectingReplica(1),
                new Promoting(1, replica), new AwaitingPromotion(1, replica), new ReconfiguringReplicas(replica));
        for (int from = 0; from < states.size(); from++) {
            for (int to = 0; to < states.size(); to++) {
                assertThat(states.get(to).canFollow(states.get(from))).isEqualTo(to == 0 || to == from + 1);
            }
        }
        assertThat(new SelectingReplica(2).canFollow(new Electing(1))).isFalse();
        assertThatThrownBy(() -> sentinel.master().failover.enter(new SelectingReplica(1), 0))
                .isInstanceOf(IllegalStateException.class);
    }
}
