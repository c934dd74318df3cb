package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import readis.cluster.ClusterMessage.Claim;
import readis.cluster.ClusterMessage.Failure;
import readis.laws.Law;

/// A node comes to follow `b`, which then fails. Its server reports the offset 100 and a fresh link to `a` throughout.
class ShardChangeProperties {

    /// `b` has lost its only replica, so it may receive a spare. `x` is a master without slots.
    private static final Topology SHARDS = Topology.of("a master - 1 0", "b master - 2 2", "c master - 3 4-16383",
            "d slave a 0", "e slave a 0", "f slave,fail b 0", "x master - 0");

    enum Move {
        REPLICATE("d"), REPLICATE_AS_A_MASTER("x"), REPLICA_MIGRATION("d"), SETSLOT_OF_THE_LAST_SLOT("a"),
        CLAIM_TO_ITS_LAST_SLOT("a"), CLAIM_TO_ITS_MASTERS_LAST_SLOT("d"), UPDATE("d"), ITS_MASTER_MOVES("d"),
        ITS_MASTER_MOVES_WHILE_B_IS_SUSPECTED("d");

        private final String name;

        Move(String name) {
            this.name = name;
        }

        void apply(ScriptedNode node) {
            switch (this) {
                case REPLICATE, REPLICATE_AS_A_MASTER -> node.call("CLUSTER REPLICATE @b");
                case REPLICA_MIGRATION -> node.set("node-timeout", 60_000).tick(5001);
                case SETSLOT_OF_THE_LAST_SLOT -> node.call("CLUSTER SETSLOT 0 NODE @b");
                case CLAIM_TO_ITS_LAST_SLOT, CLAIM_TO_ITS_MASTERS_LAST_SLOT ->
                        node.from("b").claiming(4, 0, 2).send(MessageType.PING);
                case UPDATE ->
                        node.from("c").send(MessageType.UPDATE, new Claim(Topology.id("b"), 4, PeerMessage.slots(0, 2)));
                case ITS_MASTER_MOVES -> masterFollowsB(node);
                case ITS_MASTER_MOVES_WHILE_B_IS_SUSPECTED -> {
                    node.node("b").set(NodeFlag.PFAIL, true);
                    masterFollowsB(node);
                    node.from("b").send(MessageType.PONG);
                    masterFollowsB(node);
                }
            }
        }

        private static void masterFollowsB(ScriptedNode node) {
            node.from("a").asReplicaOf("b").claiming(2, 2).send(MessageType.PING);
        }
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("CLU-21")
    void aMovedNodeIsACandidateOnlyAfterASync(@ForAll Move move, @ForAll boolean hasEqualShardIds, @ForAll boolean syncs,
            @ForAll boolean restarts, @ForAll boolean hasNoAgeLimit) {
        ScriptedNode node = new ScriptedNode(SHARDS.file(move.name), "a"::equals);
        if (hasEqualShardIds) {
            node.from("b").inShard(node.map.myself().shardId()).send(MessageType.PING);
        }
        move.apply(node);
        assertThat(node.calls).as("what %s has asked of its server", move.name).contains("follow b");
        if (syncs) {
            node.isLinkedTo = "b"::equals;
            node.advance(1);
        }
        node = restarts ? new ScriptedNode(node.file, _ -> false) : node;
        node.isLinkedTo = _ -> false;
        node.set("replica-validity-factor", hasNoAgeLimit ? 0 : 10);
        assertCandidacy(node, "b", syncs);
    }

    /// After CLUSTER RESET SOFT, `x` still has the shard ID of `d`. Its first slot is the last one of `a`.
    @Example
    @Law("CLU-21")
    void aMasterWithoutSlotsIsInAnotherShard() {
        ScriptedNode node = new ScriptedNode(SHARDS.file("d"), "a"::equals);
        node.node("x").setShardId(node.map.myself().shardId());
        node.from("x").claiming(4, 0).send(MessageType.PING);
        assertCandidacy(node, "x", false);
    }

    /// `a` moves to the failed `b`, which `d` does not follow. Then `a` or `f` replaces `b`.
    @Property
    @Law("CLU-21")
    void aReplicaMovesWithItsMaster(@ForAll boolean hasEqualShardIds, @ForAll boolean doesItsMasterWin) {
        ScriptedNode node = new ScriptedNode(SHARDS.with("b master,fail - 2 2", "f slave b 0").file("d"), "a"::equals);
        if (hasEqualShardIds) {
            List.of("b", "f").forEach(name -> node.node(name).setShardId(node.map.myself().shardId()));
        }
        Move.masterFollowsB(node);
        node.isLinkedTo = _ -> false;
        String winner = doesItsMasterWin ? "a" : "f";
        node.from(winner).asMaster().claiming(4, 2).send(MessageType.PING);
        if (!doesItsMasterWin) {
            node.from("a").asReplicaOf("f").claiming(4, 2).send(MessageType.PING);
        }
        assertCandidacy(node, winner, false);
    }

    /// `d` never sees the winner beside `a` as a master. Either `a` itself has moved and replaced `b`, or `f` has replaced
    /// `b` and then received the last slot of `a`.
    @Property
    @Law("CLU-21")
    void theShardIdShowsAMoveWhoseHeartbeatsWereMissed(@ForAll boolean doesItsMasterWin) {
        ScriptedNode node = new ScriptedNode(SHARDS.file("d"), _ -> false);
        node.from("a").inShard(node.map.myself().shardId()).send(MessageType.PING);
        String winner = doesItsMasterWin ? "a" : "f";
        node.from(winner).asMaster().claiming(4, 0, 2).inShard(node.node("b").shardId()).send(MessageType.PING);
        assertCandidacy(node, winner, false);
    }

    /// `d` has synced with `a`, and restarts. Its files may be older than that sync. `#0` is in the slot of `a`.
    @Property
    @Law("CLU-21")
    void theFilesOfAnotherShardDoNotCount(@ForAll boolean hasOwnKey, @ForAll boolean hasOtherKey) {
        ScriptedNode node = new ScriptedNode(SHARDS.file("d"), _ -> false).set("replica-validity-factor", 0);
        node.call(hasOwnKey ? "SET #0 v" : "DBSIZE");
        node.call(hasOtherKey ? "SET #2 v" : "DBSIZE");
        node.cluster.dataLoaded();
        assertCandidacy(node, "a", hasOwnKey || !hasOtherKey);
    }

    /// `e` replaces `a`, and `g` may then replace `e`. The node has no time to resync with either.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("CLU-21")
    void aFailoverKeepsTheShardsNodesEligible(@ForAll boolean isOldMaster, @ForAll boolean seesDemotionFirst,
            @ForAll boolean seesFirstClaim, @ForAll boolean failsOverTwice) {
        ScriptedNode node = new ScriptedNode(SHARDS.with("g slave a 0").file(isOldMaster ? "a" : "d"), _ -> false);
        if (seesDemotionFirst && !isOldMaster) {
            node.from("a").asReplicaOf("e").claiming(4, 0).send(MessageType.PING);
            node.tick(0);
        }
        if (seesFirstClaim || !failsOverTwice) {
            node.from("e").asMaster().claiming(4, 0).send(MessageType.PING);
            node.tick(0);
        }
        if (failsOverTwice) {
            node.from("g").asMaster().claiming(5, 0).send(MessageType.PING);
            node.tick(0);
            node.from("e").asReplicaOf("g").claiming(5, 0).send(MessageType.PING);
        }
        assertCandidacy(node, failsOverTwice ? "g" : "e", true);
    }

    /// `a` sends no shard ID, so `d` and `e` have invented different ones.
    @Property
    @Law("CLU-21")
    void aFailoverFromRedis70KeepsTheSiblingEligible(@ForAll boolean seesDemotionFirst) {
        ScriptedNode node = new ScriptedNode(SHARDS.file("d"), _ -> false);
        String invented = "e".repeat(MessageFormat.NAME);
        node.from("a").send(MessageType.PING);
        node.from("e").inShard(invented).send(MessageType.PING);
        if (seesDemotionFirst) {
            node.from("a").asReplicaOf("e").claiming(4, 0).send(MessageType.PING);
        }
        node.from("e").asMaster().claiming(4, 0).inShard(invented).send(MessageType.PING);
        assertThat(node.map.myself().shardId()).as("its shard ID").isEqualTo(invented);
        assertCandidacy(node, "e", true);
    }

    /// `x` has no slots, and `a` sends no shard ID.
    @Example
    @Law("CLU-21")
    void aReturnFromRedis70ToAnEmptyShardIsAMove() {
        ScriptedNode node = new ScriptedNode(SHARDS.file("d"), _ -> true);
        node.from("a").send(MessageType.PING);
        node.call("CLUSTER REPLICATE @x");
        node.call("CLUSTER REPLICATE @a");
        node.tick(0);
        node.isLinkedTo = _ -> false;
        node.call("CLUSTER REPLICATE @x");
        node.from("x").claiming(4, 2).send(MessageType.PING);
        assertCandidacy(node, "x", false);
    }

    /// `d` gets no heartbeat from `a` while that is a replica.
    @Example
    @Law("CLU-21")
    void aQuickFailbackKeepsTheSiblingEligible() {
        ScriptedNode node = new ScriptedNode(SHARDS.file("d"), _ -> false);
        node.from("e").asMaster().claiming(4, 0).send(MessageType.PING);
        node.tick(0);
        node.from("a").claiming(5, 0).send(MessageType.PING);
        assertCandidacy(node, "a", true);
    }

    /// The master's offset happens to equal the one from the old shard.
    @Property
    @Law("CLU-21")
    void onlyAForcedFailoverPromotesAMovedReplica(@ForAll boolean isForced) {
        ScriptedNode node = new ScriptedNode(SHARDS.file("d"), "a"::equals);
        node.call("CLUSTER REPLICATE @b");
        node.call(isForced ? "CLUSTER FAILOVER FORCE" : "CLUSTER FAILOVER");
        node.from("b").paused(true).offset(node.offset).send(MessageType.PING);
        node.advance(1);
        node.from("b").send(MessageType.AUTH_ACK);
        node.from("c").send(MessageType.AUTH_ACK);
        node.advance(1);
        assertThat(node.map.isMine(2)).as("has replaced b").isEqualTo(isForced);
        assertThat(node.file).endsWith(isForced ? "lastVoteEpoch 0\n" : "lastVoteEpoch 0 awaitingSync 1\n");
    }

    private static void assertCandidacy(ScriptedNode node, String master, boolean isEligible) {
        node.from("c").send(MessageType.PING);
        assertThat(node.sent(MessageType.PONG).getLast().message().header().offset()).as("the offset that it reports")
                .isEqualTo(isEligible ? node.offset : 0);
        node.from("c").send(MessageType.FAIL, new Failure(Topology.id(master)));
        node.advance(1000);
        assertThat(!node.sent(MessageType.AUTH_REQUEST).isEmpty()).as("asks to replace %s", master).isEqualTo(isEligible);
    }
}
