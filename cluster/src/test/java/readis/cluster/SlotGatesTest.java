package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.cluster.RoutingProperties.Place;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;

/// The lifetime of ASKING, and the gates for origins other than a client's request.
class SlotGatesTest {

    private final ScriptedNode target = RoutingProperties.nodeAt(Place.TARGET);
    private final SlotGates gates = target.cluster.gates();

    private String verdict(Gate gate, String line) {
        return target.verdict(gate, ScriptedNode.request(line));
    }

    @Test
    void askingCoversOneRequestEvenIfItIsPostponedOrBlocks() {
        Request pop = ScriptedNode.request("BLPOP #0 0");
        target.call("ASKING");
        Stream.<Gate>of(gates::check, gates::check, gates::checkUnblocked, gates::check)
                .forEach(gate -> assertThat(target.verdict(gate, pop)).isEqualTo("pass"));
        assertThat(target.route("BLPOP #0 0")).startsWith("MOVED");
        assertThat(target.verdict(gates::checkUnblocked, pop)).startsWith("MOVED");
    }

    @Test
    void aScriptStaysInOneLocalSlot() {
        target.call("CLUSTER ADDSLOTS 8955");
        assertThat(Stream.of("DBSIZE", "GET #2", "SET #2x 1").map(line -> verdict(gates::checkScript, line)))
                .containsOnly("pass");
        assertThat(verdict(gates::checkScript, "GET bob")).endsWith("do not hash to the same slot");
        assertThat(verdict(gates::checkScript, "GET #1")).contains("non local key");
        target.tick(1);
        assertThat(verdict(gates::checkScript, "GET #2")).endsWith("while the cluster is down");
        target.set("allow-reads-when-down", true);
        assertThat(verdict(gates::checkScript, "SET #2 1")).endsWith("down and readonly");
    }

    @Test
    void aModuleAccessesOnlyLocalKeys() {
        assertThat(verdict(gates::checkModule, "MGET #0 #2")).isEqualTo("pass");
        assertThat(verdict(gates::checkModule, "MGET #2 #1")).contains("non local key");
    }

    @Test
    void replayedCommandsPassEveryGate() {
        Request move = ScriptedNode.request("MOVE #1 1");
        assertThat(Stream.<Gate>of(gates::check, gates::checkDatabase, gates::checkScript, gates::checkModule)
                .map(gate -> gate.check(Session.forReplay(), target.command(move), move))).containsOnly(Gate.Verdict.PASS);
    }

    @Test
    void aBlockedClientIsRedirectedWhenItsSlotLeaves() {
        target.call("BLPOP #2 0");
        target.tick(0);
        target.call("CLUSTER SETSLOT 2 NODE @c");
        target.tick(0);
        target.call("CLUSTER DELSLOTS 2");
        target.tick(0);
        target.tick(1);
        target.tick(0);
        assertThat(target.calls.stream().distinct()).containsExactly("unblock MOVED 2 c:6379",
                "unblock CLUSTERDOWN Hash slot not served", "unblock CLUSTERDOWN The cluster is down");
    }

    @Test
    void aClientStaysBlockedOnAReplicaOnlyAfterReadonly() {
        ScriptedNode replica = new ScriptedNode("d", Topology.SMALL);
        replica.call("READONLY");
        replica.call("XREAD BLOCK 0 STREAMS #0 $");
        replica.tick(0);
        assertThat(replica.calls).noneMatch(call -> call.startsWith("unblock"));
        replica.call("READWRITE");
        replica.tick(0);
        assertThat(replica.calls).contains("unblock MOVED 0 a:6379");
    }

    @Test
    void aRedirectionComesBeforeTheRefusalOfACommand() {
        assertThat(SlotGates.isRedirection(Reply.error(target.route("MOVE #1 1")))).isTrue();
        assertThat(SlotGates.isRedirection(Reply.error(target.route("MOVE #2 1")))).isFalse();
    }
}
