package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.cluster.MessageType.AUTH_ACK;
import static readis.cluster.MessageType.AUTH_REQUEST;
import static readis.cluster.MessageType.FAIL;
import static readis.cluster.MessageType.PING;
import static readis.cluster.MessageType.PONG;
import static readis.cluster.MessageType.UPDATE;

import java.util.List;
import org.junit.jupiter.api.Test;

/// `a`, `b` and `c` are masters, and `d` and `e` are replicas of `a`. To keep the run short, each master owns one slot:
/// `a` has 2326, the slot of the key `ann`, and `b` has 8955, that of `bob`. Their *config epochs*, the versions of these
/// claims, are 1, 2 and 3. The node timeout is 2000 ms, and `cluster-require-full-coverage` is off.
/// A message arrives only when the test delivers it.
/// Then `a` stalls, and a replica replaces it.
class ClusterExampleTest {

    private static final Topology TOPOLOGY = Topology.of("a master - 1 2326", "b master - 2 8955", "c master - 3 11879",
            "d slave a 0", "e slave a 0");

    private final ScriptedNode a = new ScriptedNode("a", TOPOLOGY);
    private final ScriptedNode b = new ScriptedNode("b", TOPOLOGY);
    private final ScriptedNode c = new ScriptedNode("c", TOPOLOGY);
    private final ScriptedNode d = new ScriptedNode("d", TOPOLOGY);
    private final ScriptedNode e = new ScriptedNode("e", TOPOLOGY);
    private final long start = a.now;

    @Test
    void aMasterFailsAndAReplicaReplacesIt() {
        runUntil(2000, List.of(a, b, c, d, e));
        aRequestIsRedirected();
        runUntil(4100, List.of(b, c, d, e));
        theMastersAgreeOnAFailure();
        twoReplicasRequestVotes();
        runUntil(5100, List.of(b, c));
        aMasterVotesOnce();
        aMajorityElectsOne();
        a.advance(b.now - a.now);
        theOldMasterReturns();
    }

    /// **A request is redirected.** `b` does not own the slot of `ann`, so it replies MOVED with the owner's address. The
    /// client repeats the request at `a`, which lets it pass.
    private void aRequestIsRedirected() {
        assertThat(b.route("GET ann")).isEqualTo("MOVED 2326 a:6379");
        assertThat(a.route("GET ann")).isEqualTo("pass");
    }

    /// **The masters agree on a failure.** `a` has left PINGs unanswered for 2100 ms, so the others suspect it. A PING from
    /// `c` reports that to `b`. With `b` itself, that makes two of three masters, so `b` broadcasts FAIL.
    private void theMastersAgreeOnAFailure() {
        assertThat(b.node("a").flags()).contains(NodeFlag.PFAIL);
        assertThat(b.recipients(FAIL)).isEmpty();
        deliver(PING, c, b);
        assertThat(b.recipients(FAIL)).contains("c", "d", "e");
        deliver(FAIL, b, c);
        assertThat(c.node("a").flags()).contains(NodeFlag.FAIL);
    }

    /// **Two replicas request votes.** `d` and `e` have the same offset, so both have rank 0 and a delay below a second.
    /// Neither has received the other's request, so both start an election in epoch 4.
    private void twoReplicasRequestVotes() {
        deliver(FAIL, b, d);
        deliver(FAIL, b, e);
        d.advance(1000);
        e.advance(1000);
        assertThat(d.map.epochs().current()).isEqualTo(4);
        assertThat(e.map.epochs().current()).isEqualTo(4);
        assertThat(d.recipients(AUTH_REQUEST)).contains("b", "c");
        assertThat(e.recipients(AUTH_REQUEST)).contains("b", "c");
    }

    /// **A master votes once.** The request from `d` reaches `b` first, and gets its vote for epoch 4. `e` gets no reply.
    private void aMasterVotesOnce() {
        deliver(AUTH_REQUEST, d, b);
        deliver(AUTH_REQUEST, e, b);
        assertThat(b.recipients(AUTH_ACK)).containsExactly("d");
        assertThat(b.map.epochs().lastVote()).isEqualTo(4);
    }

    /// **A majority elects one.** One vote is not enough. With that of `c`, `d` wins, and claims the slot with config epoch
    /// 4. That is higher than the 1 of `a`, so `b` accepts the claim.
    private void aMajorityElectsOne() {
        deliver(AUTH_ACK, b, d);
        assertThat(d.map.myself().isMaster()).as("d has won with one vote").isFalse();
        deliver(AUTH_REQUEST, d, c);
        deliver(AUTH_ACK, c, d);
        assertThat(d.map.myself().configEpoch()).isEqualTo(4);
        deliver(PONG, d, b);
        assertThat(b.map.owner(2326)).contains(b.node("d"));
    }

    /// **The old master returns.** Its PING still claims the slot with config epoch 1. `b` rejects that, and sends the newer
    /// claim in an UPDATE. So `a` loses its last slot, and becomes a replica of `d`.
    private void theOldMasterReturns() {
        deliver(PING, a, b);
        assertThat(b.map.owner(2326)).contains(b.node("d"));
        deliver(UPDATE, b, a);
        assertThat(a.map.myself().slotCount()).isZero();
        assertThat(a.map.myself().master()).contains(a.node("d"));
    }

    /// Delivers the latest message of this type that `from` has sent to `to`.
    private static void deliver(MessageType type, ScriptedNode from, ScriptedNode to) {
        ClusterMessage message = from.sent(type).stream().filter(sent -> sent.to().equals(name(to))).toList().getLast()
                .message();
        to.receive(to.link(name(from), false), MessageEncoder.encode(message));
    }

    /// The running nodes answer each other's PINGs. Then time passes, and their timers send new ones.
    private void runUntil(long millis, List<ScriptedNode> running) {
        for (ScriptedNode node : running) {
            running.stream().filter(peer -> peer != node).forEach(peer -> node.from(name(peer)).send(PONG));
            node.tick(start + millis - node.now);
        }
    }

    private static String name(ScriptedNode node) {
        return node.map.myself().ip();
    }
}
