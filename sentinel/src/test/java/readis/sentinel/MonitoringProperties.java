package readis.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.sentinel.ScriptedSentinel.ID;
import static readis.sentinel.ScriptedSentinel.peer;

import java.nio.ByteBuffer;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// Polling, failure detection and TILT mode of one sentinel.
class MonitoringProperties {

    private static ScriptedSentinel started(String... statements) {
        ScriptedSentinel sentinel = new ScriptedSentinel(2, statements);
        sentinel.pass(100);
        return sentinel;
    }

    @Provide
    Arbitrary<Long> gaps() {
        return Arbitraries.of(-5000L, -1L, 0L, 100L, 2000L, 2001L, 60_000L);
    }

    @Property
    @Law("SEN-8")
    void aClockJumpSuspendsAllActionForThirtySeconds(@ForAll("gaps") long gap, @ForAll boolean jumpsAgain) {
        ScriptedSentinel sentinel = new ScriptedSentinel(1, "known-replica m b 6379");
        sentinel.stub("b").replicates("a", "");
        sentinel.kill("a");
        sentinel.await("+try-failover");
        sentinel.now += gap - ScriptedSentinel.TICK;
        sentinel.pass(2100);
        boolean isJump = gap < 0 || gap > 2000;
        assertThat(sentinel.events("+tilt")).hasSize(isJump ? 1 : 0);
        assertThat(sentinel.stub("b").received("SLAVEOF")).hasSize(isJump ? 0 : 1);
        assertThat(sentinel.run("SENTINEL is-master-down-by-addr a 6379 0 *")).isEqualTo(isJump ? "0 * 0" : "1 * 0");
        if (isJump) {
            assertThat(sentinel.info()).contains("sentinel_tilt:1\r\nsentinel_tilt_since_seconds:2\r\n");
            sentinel.now += jumpsAgain ? 5000 : 0;
            assertThat(sentinel.await("-tilt")).isEqualTo(jumpsAgain ? ScriptedSentinel.TICK + 30_000 : 28_000);
        }
    }

    @Example
    void aSlowStartIsNeitherATiltNorATimeout() {
        ScriptedSentinel sentinel = new ScriptedSentinel(1);
        sentinel.now += 10_000;
        sentinel.pass(1000);
        assertThat(sentinel.events).containsExactly("+monitor master m a 6379 quorum 1");
    }

    @Example
    void pollsAtRedisPeriods() {
        ScriptedSentinel sentinel = started(peer("y"), "current-epoch 7", "config-epoch m 5");
        sentinel.pass(12_000);
        assertThat(sentinel.stub("a").requests).startsWith("CLIENT SETNAME sentinel-xxxxxxxx-cmd", "PING",
                "CLIENT SETNAME sentinel-xxxxxxxx-pubsub", "SUBSCRIBE __sentinel__:hello", "INFO");
        assertThat(sentinel.stub("a").received("PING")).hasSize(11);
        assertThat(sentinel.stub("a").received("INFO")).hasSize(2);
        assertThat(sentinel.stub("y").received("PUBLISH")).hasSize(5)
                .containsOnly("PUBLISH __sentinel__:hello x,26379," + ID + ",7,m,a,6379,5");
        assertThat(sentinel.stub("y").requests).noneMatch(request -> request.matches("INFO|SUBSCRIBE.*|SENTINEL.*"));
    }

    @Provide
    Arbitrary<String> errors() {
        return Arbitraries.of("LOADING", "MASTERDOWN", "BUSY", "NOAUTH");
    }

    @Property
    void onlyLoadingAndMasterdownAreValidErrorRepliesToPing(@ForAll("errors") String error) {
        ScriptedSentinel sentinel = started();
        sentinel.stub("a").replies.put("PING", Reply.error(error + " ..."));
        sentinel.pass(4100);
        assertThat(sentinel.events("+sdown")).isEmpty();
        assertThat(sentinel.stub("a").received("SCRIPT KILL")).isEmpty();
        sentinel.pass(4000);
        assertThat(sentinel.events("+sdown")).hasSize(error.matches("BUSY|NOAUTH") ? 1 : 0);
        assertThat(sentinel.stub("a").received("SCRIPT KILL")).hasSize(error.equals("BUSY") ? 1 : 0);
    }

    @Example
    void aBusyMasterGetsOneScriptKillPerOutage() {
        ScriptedSentinel sentinel = started();
        for (int outage = 1; outage <= 2; outage++) {
            sentinel.stub("a").replies.put("PING", Reply.error("BUSY"));
            sentinel.pass(8000);
            assertThat(sentinel.stub("a").received("SCRIPT KILL")).hasSize(outage);
            sentinel.stub("a").replies.put("PING", Reply.PONG);
            sentinel.await("-sdown");
        }
    }

    @Example
    void reportsAndVotesOfASilentPeerExpire() {
        ScriptedSentinel sentinel = started(peer("y"));
        sentinel.stub("y").answers(true, "ann", 1);
        sentinel.kill("a");
        sentinel.await("+odown master m a 6379 #quorum 2/2");
        assertThat(sentinel.info()).contains("status=odown");
        assertThat(sentinel.run("SENTINEL SENTINELS m")).contains("flags=sentinel,master_down ", "voted-leader=ann");
        sentinel.kill("y");
        assertThat(sentinel.await("-odown")).isEqualTo(5200);
        assertThat(sentinel.info()).contains("status=sdown");
        assertThat(sentinel.run("SENTINEL SENTINELS m")).endsWith("voted-leader=? voted-leader-epoch=1");
        sentinel.stub("a").isUp = true;
        assertThat(sentinel.await("-sdown master")).isLessThanOrEqualTo(1100);
    }

    @Example
    void aMasterThatReportsTheReplicaRoleIsDown() {
        ScriptedSentinel sentinel = started();
        sentinel.stub("a").replicates("b", "");
        assertThat(sentinel.await("-role-change master m a 6379 new reported role is slave")).isEqualTo(10_100);
        assertThat(sentinel.await("+sdown")).isEqualTo(23_100);
    }

    @Example
    void aFrozenServerGetsABoundedNumberOfRequestsAndThenNewConnections() {
        ScriptedSentinel sentinel = started();
        sentinel.stub("a").isFrozen = true;
        sentinel.pass(15_000);
        assertThat(sentinel.master().link.pending()).isBetween(100, 102);
        assertThat(sentinel.connections).containsOnlyKeys(1L, 2L);
        sentinel.pass(200);
        assertThat(sentinel.connections).containsOnlyKeys(3L, 4L);
    }

    @Example
    void activeConnectionsStayOpen() {
        ScriptedSentinel sentinel = started();
        for (int i = 0; i < 4; i++) {
            sentinel.push("a", SentinelProcess.encode(Reply.OK));
            sentinel.pass(6000);
        }
        assertThat(sentinel.connections).containsOnlyKeys(1L, 2L);
    }

    @Example
    void aProtocolErrorOrARejectedSubscriptionClosesOnlyThatConnection() {
        ScriptedSentinel sentinel = started();
        sentinel.stub("a").replies.put("SUBSCRIBE", Reply.error("NOAUTH"));
        sentinel.push("a", ByteBuffer.wrap(Bytes.of("?\r\n").toArray()));
        sentinel.pass(3000);
        assertThat(sentinel.stub("a").received("SUBSCRIBE")).hasSize(4);
        assertThat(sentinel.connections).containsOnlyKeys(1L);
    }

    @Example
    void aLostConnectionCountsFromTheLastValidReply() {
        ScriptedSentinel sentinel = started("down-after-milliseconds m 300");
        sentinel.kill("a");
        assertThat(sentinel.await("+sdown")).isEqualTo(400);
    }

    @Example
    void aNewInstanceGetsTheFullTimeoutEvenIfItCannotBeContacted() {
        ScriptedSentinel sentinel = started();
        sentinel.run("SENTINEL MONITOR n b 0 2");
        assertThat(sentinel.await("+sdown")).isEqualTo(30_100);
        assertThat(sentinel.events).contains("+monitor master n b 0 quorum 2");
        assertThat(sentinel.info()).contains("master1:name=n,status=sdown");
    }

    @Example
    void reportsAboutTheOldMasterDoNotCountAgainstTheNewOne() {
        ScriptedSentinel sentinel = started(peer("y"));
        sentinel.stub("y").answers(true, "*", 0);
        List.of("a", "b").forEach(sentinel::kill);
        sentinel.await("+odown");
        sentinel.hello("y", 2, "b", 2);
        sentinel.kill("y");
        sentinel.await("+sdown master m b");
        assertThat(sentinel.events("+odown master m b")).isEmpty();
    }
}
