package readis.cluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by the property of its law.
@Tag("ci")
class ClusterPlantedBugsTest {

    @Test
    @Rejects("CLU-1")
    void anEmptyHashTagCounts() {
        PlantedBug.in(HashSlot.class).replace("close > open + 1", "close > open")
                .assertCaughtBy(ClusterProperties.class, "aKeyHasTheSlotOfItsTag");
    }

    @Test
    @Rejects("CLU-2")
    void theIndexMissesGenericEvents() {
        PlantedBug.in(SlotIndex.class).replace("case NEW, GENERIC, EXPIRED", "case EXPIRED")
                .assertCaughtBy(ClusterProperties.class, "theIndexHasTheKeysOfTheKeyspace");
    }

    @Test
    @Rejects("CLU-3")
    void migratedKeysStayOnTheSource() {
        PlantedBug.in(MigrateCommand.class).replace("remove(session, accepted);", "")
                .assertCaughtBy(ClusterProperties.class, "aMovingSlotLosesNoKeyAndShowsNoneTwice");
    }

    @Test
    @Rejects("CLU-4")
    void theFileOmitsOpenSlots() {
        PlantedBug.in(NodesFile.class).replace("map.openSlots().stream()", "map.openSlots().stream().limit(0)")
                .assertCaughtBy(ClusterProperties.class, "loadingInvertsSaving");
    }

    @Test
    @Rejects("CLU-5")
    void theSourceDeletesUnacknowledgedKeys() {
        PlantedBug.in(MigrateCommand.class).replace("remove(session, accepted)", "remove(session, options.keys())")
                .assertCaughtBy(ClusterProperties.class, "aLostAnswerDoublesAKeyAndLosesNone");
    }

    @Test
    @Rejects("CLU-6")
    void aMasterVotesTwiceInAnEpoch() {
        PlantedBug.in(VoteGranting.class).replace("epochs.lastVote() == epochs.current()", "false")
                .assertCaughtBy(ElectionSafetyProperties.class, "noInterleavingElectsTwoReplicasInOneEpoch");
    }

    @Test
    @Rejects("CLU-6")
    void aRestartForgetsTheVote() {
        PlantedBug.in(NodesReader.class).replace("map.epochs().recordVote(value);", "{ }")
                .assertCaughtBy(ElectionSafetyProperties.class, "noInterleavingElectsTwoReplicasInOneEpoch");
    }

    @Test
    @Rejects("CLU-6")
    void oneVoteIsEnough() {
        PlantedBug.in(ReplicaElection.class).replace(">= cluster.map().majority()", ">= 1")
                .assertCaughtBy(BusProperties.class, "twoReplicasNeverWinTheSameEpoch");
    }

    @Test
    @Rejects("CLU-7")
    void aRecoveredNodeStaysFailed() {
        PlantedBug.in(FailureDetector.class).replace("node.set(NodeFlag.FAIL, false);", "")
                .assertCaughtBy(BusProperties.class, "allNodesConvergeAfterTheFaults");
    }

    @Test
    @Rejects("CLU-7")
    void aReplicaStaysInAChain() {
        PlantedBug.in(SlotClaims.class).replace("leaveChain(peer, header);", "")
                .assertCaughtBy(ConvergenceProperties.class, "aNodeLearnsWhatItHasMissed");
    }

    @Test
    @Rejects("CLU-8")
    void suspectedMastersCountAsReachable() {
        PlantedBug.in(ClusterHealth.class).replace("ClusterNode::isReachable", "node -> !node.is(NodeFlag.FAIL)")
                .assertCaughtBy(MinorityProperties.class, "aMinorityRefusesWritesAndElectsNoReplica");
    }

    @Test
    @Rejects("CLU-9")
    void gossipOmitsSuspectedNodes() {
        PlantedBug.in(GossipSelection.class).replace("chosen.add(entry(node));", "")
                .assertCaughtBy(BusProperties.class, "aReplicaReplacesItsMasterInTime");
    }

    @Test
    @Rejects("CLU-10")
    void theForcedFlagIsLost() {
        PlantedBug.in(MessageDecoder.class).replace("marks & MessageFormat.FORCE_ACK", "marks & MessageFormat.PAUSED")
                .assertCaughtBy(MessageProperties.class, "decodingInvertsEncoding");
    }

    @Test
    @Rejects("CLU-11")
    void aSlotChangeIsNotSaved() {
        PlantedBug.in(ClusterNode.class).replace("? 1 : -1; onChange.run();", "? 1 : -1;")
                .assertCaughtBy(BusFuzzProperties.class, "nothingIsSentBeforeTheStateIsSaved");
    }

    @Test
    @Rejects("CLU-11")
    void messagesLeaveBeforeTheSave() {
        PlantedBug.in(Cluster.class).replace("if (map.isUnsaved())", "network.flush(); if (map.isUnsaved())")
                .assertCaughtBy(BusFuzzProperties.class, "nothingIsSentBeforeTheStateIsSaved");
    }

    @Test
    @Rejects("CLU-12")
    void aStaleClaimGetsAVote() {
        PlantedBug.in(VoteGranting.class).replace(": staleClaim(request)", ": Optional.empty()")
                .assertCaughtBy(VotingProperties.class, "aVoteIsGrantedExactlyWhenEveryRuleAllowsIt");
    }

    @Test
    @Rejects("CLU-13")
    void halfOfTheMastersAreAMajority() {
        PlantedBug.in(ClusterMap.class).replace("voters().size() / 2 + 1", "(voters().size() + 1) / 2")
                .assertCaughtBy(CandidateProperties.class, "aCandidateWinsExactlyWithAMajority");
    }

    @Test
    @Rejects("CLU-13")
    void oldVotesCount() {
        PlantedBug.in(ReplicaElection.class).replace("&& epoch >= candidate.epoch()", "")
                .assertCaughtBy(CandidateProperties.class, "aCandidateWinsExactlyWithAMajority");
    }

    @Test
    @Rejects("CLU-14")
    void reportsOfReplicasCount() {
        PlantedBug.in(GossipHandler.class).replace("sender.isMaster()", "true")
                .assertCaughtBy(FailureDetectionProperties.class, "failNeedsSuspicionAndAMajorityOfFreshReports");
    }

    @Test
    @Rejects("CLU-15")
    void anEqualEpochWins() {
        PlantedBug.in(SlotClaims.class).replace("claimEpoch(slot) < epoch", "claimEpoch(slot) <= epoch")
                .assertCaughtBy(ClaimProperties.class, "theHigherConfigEpochWins");
    }

    @Test
    @Rejects("CLU-16")
    void aReplicaAcceptsWrites() {
        PlantedBug.in(SlotRouter.class).replace("&& !keys.isWrite()", "")
                .assertCaughtBy(RoutingProperties.class, "everyRequestGoesWhereTheTableSays");
    }

    @Test
    @Rejects("CLU-16")
    void aChannelLetsATransactionReadKeys() {
        PlantedBug.in(RequestedSlot.class).replace("hasKey || isWrite", "isWrite")
                .assertCaughtBy(ChannelTransactionProperties.class, "aReplicaServesATransactionIfItServesEachCommand");
    }

    @Test
    @Rejects("CLU-17")
    void theReplicaDoesNotCatchUp() {
        PlantedBug.in(ManualFailover.class).replace("&& masterOffset == cluster.host().offset()", "")
                .assertCaughtBy(ManualFailoverProperties.class, "aReplicaAsksOnlyAtThePausedMastersOffset");
    }

    @Test
    @Rejects("CLU-18")
    void aNodeBelievesMessagesWithItsOwnId() {
        PlantedBug.in(MessageReceiver.class).replace("node != cluster.myself() &&", "")
                .assertCaughtBy(BusFuzzProperties.class, "noInputCorruptsTheNode");
    }

    @Test
    @Rejects("CLU-19")
    void theMostOutdatedReplicaAsksFirst() {
        PlantedBug.in(ReplicaElection.class).replace("node.offset >", "node.offset <")
                .assertCaughtBy(CandidateProperties.class, "aReplicaWaitsASecondPerBetterSibling");
    }

    @Test
    @Rejects("CLU-20")
    void theMigrationBarrierIsIgnored() {
        PlantedBug.in(ReplicaMigration.class).replace("|| !canSpareOne(master)", "")
                .assertCaughtBy(ClaimProperties.class, "oneSpareReplicaMigratesToAnOrphan");
    }

    @Test
    @Rejects("CLU-21")
    void aRestartForgetsThatTheReplicaHasMoved() {
        PlantedBug.in(NodesReader.class).replace("map.setAwaitingSync(value != 0);", "{ }")
                .assertCaughtBy(ShardChangeProperties.class, "aMovedNodeIsACandidateOnlyAfterASync");
    }

    @Test
    @Rejects("CLU-22")
    void aResetReplicaKeepsItsKeys() {
        PlantedBug.in(NodeChanges.class).replace("cluster.keyspace().clear();", "")
                .assertCaughtBy(NodeMachineProperties.class, "aNodeBehavesAsItsModel");
    }
}
