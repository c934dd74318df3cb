package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.cluster.ClusterMessage.Claim;
import readis.cluster.ClusterMessage.Extensions;
import readis.cluster.ClusterMessage.ForgottenNode;
import readis.cluster.ClusterMessage.Gossip;
import readis.cluster.ClusterMessage.GossipEntry;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.storage.modules.ClusterView;

/// Links, addresses and gossip, as the master `a` sees them.
class MembershipTest {

    private final ScriptedNode node = new ScriptedNode("a", Topology.SMALL);

    @Test
    void onlyMeetAdmitsAnUnknownNode() {
        node.from("z").epoch(9).gossip("y").send(MessageType.PING);
        assertThat(node.map.nodes()).hasSize(5);
        node.from("z").epoch(9).send(MessageType.MEET);
        node.from("z").epoch(9).send(MessageType.MEET);
        assertThat(node.map.nodes()).hasSize(6);
        assertThat(node.map.epochs().current()).isEqualTo(3);
        assertThat(node.map.myself().ip()).isEqualTo("here");
        node.tick(5000);
        node.from("z").send(MessageType.PONG);
        assertThat(node.node("z").flags()).containsExactly(NodeFlag.MASTER);
    }

    @Test
    void meetingAKnownNodeOnlyUpdatesItsAddress() {
        node.call("CLUSTER MEET z 6379");
        node.tick(0);
        pongOnLinkTo("z", node.from("b"));
        assertThat(node.map.nodes()).extracting(ClusterNode::ip).containsExactly("a", "z", "c", "d", "e");
        assertThat(node.links.values()).doesNotContain("b", "z");
    }

    /// The handshake can reveal a replica, which must not own slots.
    @Test
    @Law("CLU-18")
    void anUpdateThatNamesANodeInHandshakeIsIgnored() {
        node.call("CLUSTER MEET z 6379");
        node.tick(0);
        ClusterNode met = node.map.nodes().stream().filter(one -> one.is(NodeFlag.HANDSHAKE)).findFirst().orElseThrow();
        node.from("b").send(MessageType.UPDATE, new Claim(met.id(), 9, PeerMessage.slots(4)));
        pongOnLinkTo("z", node.from("z").asReplicaOf("b").flags(Set.of(NodeFlag.REPLICA)));
        assertThat(met.isReplica()).isTrue();
        assertThat(node.map.owner(4)).contains(node.node("c"));
    }

    @Test
    void aDifferentNodeAtAKnownAddressIsNotBelieved() {
        pongOnLinkTo("b", node.from("z").epoch(9).claiming(9));
        node.tick(0);
        assertThat(node.file).contains(":0@0", "master,noaddr", "2 disconnected", "currentEpoch 3");
        node.from("b").announcing("new").send(MessageType.PING);
        node.tick(0);
        assertThat(node.links).containsValue("new");
    }

    private void pongOnLinkTo(String address, PeerMessage pong) {
        node.receive(node.link(address, true), pong.encode(MessageType.PONG, pong.body(MessageType.PONG)));
    }

    @Test
    void gossipReaddressesOnlyAnUnreachableNode() {
        GossipEntry moved = new GossipEntry(Topology.id("c"), 0, 0, "new", Topology.PORTS, Set.of());
        node.from("b").gossip(moved).send(MessageType.PING);
        assertThat(node.node("c").ip()).isEqualTo("c");
        node.tick(ScriptedNode.TIMEOUT + 1);
        assertThat(node.links).as("a silent link is closed").doesNotContainValue("c");
        node.from("b").gossip(moved).send(MessageType.PING);
        assertThat(node.file).contains(" new:6379");
    }

    @Test
    void aPongSeenByAPeerSavesAPingUnlessItLiesInTheFuture() {
        Stream.of("c", "d").forEach(peer -> node.from(peer).send(MessageType.PONG));
        node.advance(1001);
        node.from("b").gossip(new GossipEntry(Topology.id("c"), 0, node.now / 1000, "c", Topology.PORTS, Set.of()))
                .gossip(new GossipEntry(Topology.id("d"), 0, node.now / 1000 + 1, "d", Topology.PORTS, Set.of()))
                .send(MessageType.PING);
        node.tick(0);
        assertThat(node.recipients(MessageType.PING)).containsExactly("d");
    }

    @Test
    void aForgottenNodeIsBannedEverywhereForAMinute() {
        node.call("CLUSTER FORGET @c");
        node.advance(59_000);
        node.from("b").gossip("c").send(MessageType.PING);
        Extensions sent = ((Gossip) node.sent.getLast().message().content()).extensions();
        assertThat(sent.forgotten()).containsExactly(new ForgottenNode(Topology.id("c"), 1));
        ScriptedNode other = new ScriptedNode("b", Topology.SMALL);
        other.from("a").extensions(sent).send(MessageType.PING);
        other.from("d").gossip("c").send(MessageType.PING);
        assertThat(List.of(node, other)).allMatch(one -> one.map.nodes().size() == 4 && one.map.owner(4).isEmpty());
        node.advance(1000);
        node.from("b").gossip("c", NodeFlag.REPLICA, NodeFlag.MYSELF, NodeFlag.NO_FAILOVER).send(MessageType.PING);
        assertThat(node.node("c").flags()).containsExactly(NodeFlag.REPLICA, NodeFlag.NO_FAILOVER);
    }

    @Test
    void aForgottenMastersFailureReportNoLongerCounts() {
        ScriptedNode judge = new ScriptedNode("a",
                Topology.SMALL.with("c master,fail? - 3 4", "m master - 4 6", "n master - 5 7"));
        judge.from("b").gossip("c", NodeFlag.PFAIL).send(MessageType.PING);
        judge.call("CLUSTER FORGET @b");
        judge.from("m").gossip("c", NodeFlag.PFAIL).send(MessageType.PING);
        assertThat(judge.node("c").is(NodeFlag.FAIL)).isFalse();
        judge.from("n").gossip("c", NodeFlag.PFAIL).send(MessageType.PING);
        assertThat(judge.node("c").is(NodeFlag.FAIL)).isTrue();
    }

    @Test
    void gossipCannotMakeAReplicaForgetItselfOrItsMaster() {
        ScriptedNode replica = new ScriptedNode("d", Topology.SMALL);
        List<ForgottenNode> bans = Stream.of("a", "d", "e").map(name -> new ForgottenNode(Topology.id(name), 60)).toList();
        replica.from("b").extensions(new Extensions("", "", bans, "")).send(MessageType.PING);
        assertThat(replica.map.nodes()).extracting(ClusterNode::id)
                .isEqualTo(Stream.of("a", "b", "c", "d").map(Topology::id).toList());
    }

    @Test
    void aCompletedImportIsBroadcastInANewEpoch() {
        node.call("CLUSTER SETSLOT 2 IMPORTING @b");
        assertThat(node.file).contains("[2-<-");
        node.call("CLUSTER SETSLOT 2 NODE @a");
        assertThat(node.sent(MessageType.PONG)).hasSize(4).extracting(sent -> sent.message().header())
                .allMatch(claim -> claim.configEpoch() == 4 && claim.slots().equals(PeerMessage.slots(0, 1, 2)));
    }

    @Test
    void aModuleSeesTheOtherMastersAndCanAddressOne() {
        ScriptedNode host = new ScriptedNode("a", Topology.SMALL.with("c master,fail? - 3 4-5", "x master - 0"));
        assertThat(host.cluster.view()).contains(new ClusterView(Topology.id("a"), List.of(
                new ClusterView.Master(Topology.id("b"), "b:6379", true, true),
                new ClusterView.Master(Topology.id("c"), "c:6379", true, false),
                new ClusterView.Master(Topology.id("x"), "x:6379", false, true)), ScriptedNode.TIMEOUT));
        host.cluster.sendToModule(Topology.id("x"), 7, Bytes.of("news"));
        assertThat(host.recipients(MessageType.MODULE)).containsExactly("x");
    }

    @Test
    void aReplicaAdoptsItsMastersShardId() {
        ScriptedNode replica = new ScriptedNode("d", Topology.SMALL);
        replica.from("a").extensions(new Extensions("a.test", "first", List.of(), Topology.id("s"))).send(MessageType.PING);
        assertThat(replica.file).contains("a.test,tls-port=0,nodename=first");
        assertThat(new ScriptedNode(replica.file).call("CLUSTER MYSHARDID")).isEqualTo(replica.call("CLUSTER MYSHARDID"))
                .isEqualTo("@s");
    }

    @Test
    void oneRandomPingPerSecondAtAnyHz() {
        node.set("ping-interval", 60_000).hz = 100;
        Stream.of("b", "c", "d", "e").forEach(peer -> node.from(peer).send(MessageType.PONG));
        IntStream.range(0, 200).forEach(_ -> node.tick(10));
        assertThat(node.sent(MessageType.PING)).hasSize(2);
    }

    @Test
    void shardMessagesStayInTheShard() {
        Bytes news = Bytes.of("news");
        node.cluster.bus().publish(true, news, news);
        node.cluster.bus().publish(false, news, news);
        node.cluster.sendToModules(7, news);
        assertThat(node.recipients(MessageType.PUBLISH_SHARD)).containsExactly("d", "e");
        assertThat(node.recipients(MessageType.PUBLISH)).hasSize(4).isEqualTo(node.recipients(MessageType.MODULE));
        ScriptedNode replica = new ScriptedNode("d", Topology.SMALL);
        node.sent.stream().filter(sent -> sent.to().equals("d"))
                .forEach(sent -> replica.from("a").send(sent.message().type(), sent.message().content()));
        assertThat(replica.calls).containsExactly("spublish news news", "publish news news", "module 7 news");
    }

    @Test
    void aBadFrameOrAFullBufferClosesTheLink() {
        node.receive(node.link("b", true), new byte[8]);
        assertThat(node.links.values()).containsExactly("c", "d", "e");
        node.set("link-sendbuf-limit", 10).unsentBytes = 10;
        node.tick(0);
        assertThat(node.cluster.bus().memoryUsage()).isEqualTo(40);
        node.unsentBytes++;
        node.tick(0);
        assertThat(node.call("CLUSTER INFO")).endsWith("limit_exceeded:4");
    }

    @Test
    void debugCommandsCutLinksAndDropMessages() {
        ClusterBus bus = node.cluster.bus();
        Stream.of("b", "c").forEach(peer -> node.from(peer).send(MessageType.PING));
        assertThat(List.of(bus.cut(Topology.id("b"), "to"), bus.cut(Topology.id("c"), "from"))).containsOnly(Reply.OK);
        assertThat(List.of(bus.cut("z", "all"), bus.cut(Topology.id("c"), "up"))).hasOnlyElementsOfType(Reply.Error.class);
        assertThat(node.links.values()).containsExactly("c", "d", "e", "b");
        bus.drop(MessageType.PING.number());
        node.from("d").send(MessageType.PING);
        assertThat(node.recipients(MessageType.PONG)).containsExactly("b", "c");
    }
}
