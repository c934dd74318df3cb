package readis.replication;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Each law catches a bug planted in the real source.
@Tag("ci")
class ReplicationPlantedBugsTest {

    @Test
    @Rejects("REP-1")
    void aPartialResyncSkipsTheMissedBytes() {
        PlantedBug.in(SyncRequests.class).replace("replica.sent = next - 1;", "replica.sent = history.offset();")
                .assertCaughtBy(HistoryProperties.class, "aReplicaHasABeginningOfItsMastersHistory");
    }

    @Test
    @Rejects("REP-1")
    void noSelectFollowsASnapshot() {
        PlantedBug.in(SnapshotSharing.class).replace("stream.forgetSelectedDatabase();", "")
                .assertCaughtBy(HistoryProperties.class, "aReplicaHasABeginningOfItsMastersHistory");
    }

    @Test
    @Rejects("REP-2")
    void aFailedConnectionIsNotRetried() {
        PlantedBug.in(ReplicaRole.class).replace("case Disconnected _ -> connect(now);", "case Disconnected _ -> { }")
                .assertCaughtBy(HistoryProperties.class, "afterQuietTimeAllAreEqual");
    }

    @Test
    @Rejects("REP-3")
    void theSecondaryIdIsValidOneByteTooLong() {
        PlantedBug.in(ReplicationHistory.class).replace("from <= secondEnd", "from <= secondEnd + 1")
                .assertCaughtBy(PsyncProperties.class, "psyncIsAcceptedExactlyForARetainedPrefix");
    }

    @Test
    @Rejects("REP-3")
    void theOldestByteOfTheBacklogIsNotServed() {
        PlantedBug.in(ReplicationBacklog.class).replace("start <= offset", "start < offset")
                .assertCaughtBy(PsyncProperties.class, "psyncIsAcceptedExactlyForARetainedPrefix");
    }

    @Test
    @Rejects("REP-4")
    void theBacklogIgnoresSlowReplicas() {
        PlantedBug.in(ReplicationBacklog.class).replace("Math.min(needed, next - size)", "next - size")
                .assertCaughtBy(BacklogProperties.class, "theBacklogIsTheEndOfTheStream");
    }

    @Test
    @Rejects("REP-5")
    void psyncCountsBytesThatWereNotApplied() {
        PlantedBug.in(ReplicaRole.class).replace("history.offset() + 1", "readOffset() + 1")
                .assertCaughtBy(ResyncProperties.class, "aCutAtAnyByteDoesNoHarm");
    }

    @Test
    @Rejects("REP-6")
    void aPromotedReplicaKeepsItsId() {
        PlantedBug.in(ReplicaRole.class).replace("history.fork();", "")
                .assertCaughtBy(ScheduleProperties.class, "thePromotedReplicasWritesSurvive");
    }

    @Test
    @Rejects("REP-7")
    void waitCountsAReplicaThatIsStillLoading() {
        PlantedBug.in(AcknowledgedWrites.class).replace("!replica.awaitsFirstAck", "true")
                .assertCaughtBy(AcknowledgementProperties.class, "everyCountedReplicaHasTheWrite");
    }

    @Test
    @Rejects("REP-7")
    void waitAofCountsWritesThatAreOnlyInMemory() {
        PlantedBug.in(AcknowledgedWrites.class).replace("? replica.synced", "? replica.acknowledged")
                .assertCaughtBy(AcknowledgementProperties.class, "waitCountsExactlyTheReplicasThatReachedTheOffset");
    }

    @Test
    @Rejects("REP-8")
    void failoverDoesNotWaitForTheReplica() {
        PlantedBug.in(Failover.class).replace("replica.hasAll(history.offset())", "true")
                .assertCaughtBy(FailoverProperties.class, "noWriteIsLostAndAtMostOneServerAcceptsWrites");
    }

    @Test
    @Rejects("REP-9")
    void aPromotionDuringLoadingKeepsTheMastersId() {
        PlantedBug.in(ReplicaRole.class).replace("history::fork", "() -> { }")
                .assertCaughtBy(RoleChangeProperties.class, "equalPositionsMeanEqualData");
    }

    @Test
    @Rejects("REP-9")
    void subReplicasStayAttachedAcrossAFullSync() {
        PlantedBug.in(ReplicaRole.class).replace("replicas.dropAll(now); history.begin();", "history.begin();")
                .assertCaughtBy(RoleChangeProperties.class, "equalPositionsMeanEqualData");
    }

    @Test
    @Rejects("REP-10")
    void aPromotionKeepsTheReceivedSnapshot() {
        PlantedBug.in(ReplicaRole.class).replace("if (link instanceof Received)", "if (false)")
                .assertCaughtBy(RoleChangeProperties.class, "onlyClientsChangeAMastersData");
    }

    @Test
    @Rejects("REP-11")
    void anAckIsSentBeforeTheAofIsWritten() {
        PlantedBug.in(ReplicaRole.class).replace("(PendingAcks::schedule);", "(PendingAcks::schedule); flushAck();")
                .assertCaughtBy(AcknowledgementProperties.class, "anAckFollowsTheAofAndCoversOnlyWholeUnits");
    }

    @Test
    @Rejects("REP-11")
    void anAckReportsReceivedBytes() {
        PlantedBug.in(ReplicaRole.class).replace("pending.take(history.offset())", "pending.take(readOffset())")
                .assertCaughtBy(AcknowledgementProperties.class, "anAckFollowsTheAofAndCoversOnlyWholeUnits");
    }

    @Test
    @Rejects("REP-12")
    void anyOffsetIsAccepted() {
        PlantedBug.in(Handshake.class).replace("!ReplicationPosition.isValidOffset(offset.orElse(-1))", "offset.isEmpty()")
                .assertCaughtBy(BadPeerProperties.class, "aReplicaRecoversFromAnyMaster");
    }

    @Test
    @Rejects("REP-13")
    void aSyncingReplicaCountsAsGood() {
        PlantedBug.in(MasterRole.class).replace("client.state == State.ONLINE &&", "")
                .assertCaughtBy(GateProperties.class, "aMasterNeedsEnoughGoodReplicas");
    }

    @Test
    @Rejects("REP-14")
    void aReplicaDeletesExpiredKeys() {
        PlantedBug.in(ReplicaExpirations.class).replace("&& policy.mayBury()", "|| policy.mayBury()")
                .assertCaughtBy(GateProperties.class, "onlyTheServerThatSetATtlDeletesTheKey");
    }

    @Test
    @Rejects("REP-15")
    void theMastersCommandsSeeKeysExpire() {
        PlantedBug.in(Replication.class).replace("isApplying = true;", "")
                .assertCaughtBy(GateProperties.class, "lagDoesNotChangeWhatTheStreamDoes");
    }

    @Test
    @Rejects("REP-16")
    void aChainForwardsWhatItsReplicasCannotApply() {
        PlantedBug.in(MasterRole.class).replace("unit.forEach(request -> features.add(request, history.offset()));", "")
                .assertCaughtBy(StreamFeatureProperties.class, "aReplicaGetsExactlyWhatItCanApply");
    }

    @Test
    @Rejects("REP-17")
    void replicaofIsAcceptedWhileAFailoverWaits() {
        PlantedBug.in(ReplicationCommands.class).replace("node.failover().isOn()", "node.failover().isInProgress()")
                .assertCaughtBy(FailoverMachineProperties.class, "repliesAndRoleMatchTheModel");
    }
}
