package readis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Each check of messages and disks finds a bug planted in the real source, before any data is lost.
@Tag("ci")
class BrokenPromisesTest {

    private static void assertCaught(String test, String verdict, PlantedBug bug) {
        assertThat(bug.failureOf("PromisesTest#" + test)).hasMessageContaining(verdict);
    }

    @Test
    @Rejects("SIM-3")
    void aClusterCandidateWinsWithOneVote() {
        assertCaught("aClusterCandidateReachesOneVoter", "with 1 of the 2 votes",
                PlantedBug.in("ReplicaElection").replace(">= cluster.map().majority()", ">= 1"));
    }

    @Test
    @Rejects("SIM-3")
    void oneMasterDeclaresFail() {
        assertCaught("oneMasterSuspectsAnother", "only 1 of the masters",
                PlantedBug.in("FailureDetector").replace(">= cluster.map().majority()", ">= 1"));
    }

    @Test
    @Rejects("SIM-3")
    void aQuorumIsEnoughToLead() {
        assertCaught("aSentinelWithAQuorumOfOneIsAlone", "without the votes of a majority",
                PlantedBug.in("readis.sentinel.LeaderElection").replace("votes >= majority(master) &&", ""));
    }

    @Test
    @Rejects("SIM-4")
    void aClusterVoteIsNotSaved() {
        assertCaught("aClusterCandidateReachesOneVoter", "sent its vote in epoch",
                PlantedBug.in("NodesFile").replace("map.epochs().lastVote()", "0"));
    }

    @Test
    @Rejects("SIM-4")
    void aSentinelVoteIsNotSaved() {
        assertCaught("sentinelsChooseBetweenUnequalReplicas", "sent its vote in epoch",
                PlantedBug.in("SentinelStatements").replace("master.durable.vote().epoch()", "0"));
    }

    @Test
    @Rejects("SIM-5")
    void aMigratedKeyExpiresAtOnce() {
        assertCaught("aKeyMigratesAfterAFailoverInAnotherShard", "nothing disturbed the key's migration",
                PlantedBug.in("MigrateCommand").replace("Value.NEVER ? 0", "Value.NEVER ? 1"));
    }

    @Test
    @Rejects("SIM-9")
    void aSnapshotHasNoLength() {
        assertCaught("aLinkBreaksDuringAFullSync", "protocol: ",
                PlantedBug.in("SnapshotSharing").replace("\"$EOF:", "\"EOF:"));
    }

    @Test
    @Rejects("SIM-10")
    void waitCountsEveryReplica() {
        assertCaught("clientsWaitForSlowDisksAndLinks", "had confirmed the append",
                PlantedBug.in("AcknowledgedWrites")
                        .replace("replica.acknowledged) >= wanted.offset()", "Long.MAX_VALUE) >= wanted.offset()"));
    }

    @Test
    @Rejects("SIM-10")
    void waitaofIgnoresTheFsync() {
        assertCaught("clientsWaitForSlowDisksAndLinks", "promised through WAITAOF",
                PlantedBug.in("AcknowledgedWrites").replace("dataset.syncedOffset() >= wanted.offset()", "true"));
    }

    @Test
    @Rejects("SIM-10")
    void aReplicaReportsUnsyncedWrites() {
        assertCaught("clientsWaitForSlowDisksAndLinks", "FACK",
                PlantedBug.in("PendingAcks").replace("Math.min(offset, dataset.syncedOffset())", "offset"));
    }

    @Test
    @Rejects("SIM-10")
    void aReplicaAcknowledgesTooMuch() {
        assertCaught("clientsWaitForSlowDisksAndLinks", "acknowledged offset",
                PlantedBug.in("PendingAcks").replace("ack(applied)", "ack(applied + 1)"));
    }

    @Test
    @Rejects("SIM-10")
    void aPromotionForgetsItsHistory() {
        assertCaught("clientsWaitForSlowDisksAndLinks", "promoted without the history",
                PlantedBug.in("ReplicationHistory").replace("secondEnd = offset;", "secondEnd = 0;"));
    }

    @Test
    @Rejects("SIM-11")
    void aSilentReplicaStaysGood() {
        assertCaught("aMasterLosesItsReplica", "despite min-replicas-to-write",
                PlantedBug.in("MasterRole").replace("replica.lastReceived <= longest", "replica.lastReceived >= 0"));
    }

    @Test
    @Rejects("SIM-11")
    void aMinorityKeepsServing() {
        assertCaught("aClusterMasterIsCutOff", "which is no majority",
                PlantedBug.in("ClusterHealth").replace(">= map.majority()", ">= 0"));
    }

    @Test
    @Rejects("SIM-11")
    void theLaggingReplicaIsSelected() {
        assertCaught("sentinelsChooseBetweenUnequalReplicas", "selection: ",
                PlantedBug.in("ReplicaSelection").replace("Comparator.reverseOrder()", "Comparator.naturalOrder()"));
    }
}
