package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;

/// CLUSTER FAILOVER on the replica `d` and on its master `a`. Both have the offset 100.
class ManualFailoverProperties {

    @Property
    @Law("CLU-17")
    void aReplicaAsksOnlyAtThePausedMastersOffset(@ForAll boolean isRequested, @ForAll boolean fromMaster,
            @ForAll boolean isPaused, @ForAll @IntRange(min = 100, max = 102) int masterOffset, @ForAll boolean isLate) {
        ScriptedNode node = new ScriptedNode("d", Topology.SMALL).set("node-timeout", 60_000);
        node.offset = 0;
        if (isRequested) {
            assertThat(node.call("CLUSTER FAILOVER")).isEqualTo("OK");
            assertThat(node.recipients(MessageType.MFSTART)).containsExactly("a");
        }
        node.from(fromMaster ? "a" : "b").paused(isPaused).offset(masterOffset).send(MessageType.PING);
        node.tick(isLate ? 5001 : 5000);
        node.offset = 101;
        node.advance(0);
        node.advance(0);
        boolean asks = isRequested && fromMaster && isPaused && masterOffset == 101 && !isLate;
        assertThat(node.sent(MessageType.AUTH_REQUEST)).hasSize(asks ? 4 : 0)
                .allMatch(sent -> sent.message().header().isForced() && !sent.message().header().isPaused());
    }

    @Property
    @Law("CLU-17")
    void aMasterPausesUntilItIsReplacedOrTimeIsUp(@ForAll boolean isReplaced) {
        ScriptedNode node = new ScriptedNode("a", Topology.SMALL).set("node-timeout", 60_000);
        node.from("b").send(MessageType.MFSTART);
        assertThat(node.calls).isEmpty();
        node.from("d").send(MessageType.MFSTART);
        node.tick(5000);
        assertThat(node.calls).containsExactly("pause");
        assertThat(node.sent).hasSize(2).extracting(sent -> sent.message().header())
                .allMatch(header -> header.isPaused() && header.offset() == 100);
        if (isReplaced) {
            node.from("d").asMaster().claiming(4, 0, 1).send(MessageType.PONG);
            assertThat(node.calls).endsWith("follow d", "resume");
        } else {
            node.tick(1);
            assertThat(node.calls).containsExactly("pause", "resume");
        }
    }

    /// A plain failover asks the master, FORCE only the voters, and TAKEOVER no node. Automatic elections are off.
    @Property
    @Law("CLU-17")
    void eachOptionSkipsItsPartOfTheProtocol(@ForAll("options") String option, @ForAll boolean isMaster,
            @ForAll boolean hasFailed) {
        ScriptedNode node = new ScriptedNode(isMaster ? "b" : "d",
                Topology.SMALL.with(hasFailed ? "a master,fail - 1 0-1" : "a master - 1 0-1"));
        node.set("replica-no-failover", true);
        boolean isAccepted = !isMaster && !(hasFailed && option.isEmpty());
        assertThat(node.call("CLUSTER FAILOVER " + option)).startsWith(isAccepted ? "OK" : "ERR");
        node.advance(1000);
        boolean takesOver = isAccepted && option.equals("TAKEOVER");
        assertThat(node.sent(MessageType.MFSTART)).hasSize(isAccepted && option.isEmpty() ? 1 : 0);
        assertThat(node.sent(MessageType.AUTH_REQUEST)).hasSize(isAccepted && option.equals("force") ? 4 : 0);
        assertThat(node.call("CLUSTER NODES").contains("master,nofailover - 0 0 4 connected 0-1")).isEqualTo(takesOver);
        assertThat(node.calls.contains("promote")).isEqualTo(takesOver);
    }

    @Provide
    Arbitrary<String> options() {
        return Arbitraries.of("", "force", "TAKEOVER");
    }

    @Example
    void takeoverNeedsNoVotes() {
        ScriptedNode node = new ScriptedNode("d", Topology.SMALL);
        node.call("CLUSTER FAILOVER");
        node.call("CLUSTER FAILOVER TAKEOVER");
        assertThat(node.call("CLUSTER NODES")).contains("myself,master - 0 0 4 connected 0-1");
        assertThat(node.sent(MessageType.PONG)).hasSize(4).noneMatch(sent -> sent.message().header().isPaused());
    }
}
