package readis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Each check finds a bug planted in the real source.
@Tag("ci")
class SimulationPlantedBugsTest {

    private static void assertCaught(String test, String verdict, PlantedBug bug) {
        assertThat(bug.failureOf("SimulationLawsTest#" + test)).hasMessageContaining(verdict);
    }

    @Test
    @Rejects("SIM-1")
    void replicationIdsIgnoreTheSeed() {
        assertCaught("aPrintedScriptReplaysItsRun", "first different event",
                PlantedBug.in("readis.replication.ReplicationHistory")
                        .replace("this.random = random;", "this.random = new java.util.Random();"));
    }

    @Test
    @Rejects("SIM-2")
    void restoreIsReplicatedWithARelativeTtl() {
        assertCaught("aLateReplicaGetsTheSameData", "divergence: ",
                PlantedBug.in("DumpCommands").replace("if (!absolute) {", "if (false) {"));
    }

    @Test
    @Rejects("SIM-3")
    void aSentinelVotesTwice() {
        assertCaught("rivalCandidatesGetOneVoteEach", "voted twice",
                PlantedBug.in("readis.sentinel.LeaderElection").replace("isCurrent && !hasVoted", "isCurrent"));
    }

    @Test
    @Rejects("SIM-3")
    void aClusterNodeVotesTwice() {
        assertCaught("rivalCandidatesGetOneVoteEach", "voted twice", PlantedBug.in("readis.cluster.VoteGranting")
                .replace("epochs.lastVote() == epochs.current()", "false").replace("cooldown > 0", "false"));
    }

    @Test
    @Rejects("SIM-4")
    void everysecSyncsOncePerMinute() {
        assertCaught("everysecLosesOnlyTheLastSeconds", "despite appendfsync everysec",
                PlantedBug.in("aof.LogWriter").replace("SECOND_MS = 1000", "SECOND_MS = 60_000"));
    }

    @Test
    @Rejects("SIM-5")
    void failoverDoesNotWaitForTheReplica() {
        assertCaught("aCoordinatedFailoverLosesNothing", "history: ", PlantedBug.in("readis.replication.Failover")
                .replace("replica.hasAll(history.offset())", "true"));
    }

    @Test
    @Rejects("SIM-6")
    void aRewriteLeavesAnUnsyncedIncrementThatLoadingRefuses() {
        assertCaught("aServerRestartsAfterAPowerFailureDuringARewrite", "exception: ",
                PlantedBug.in("AppendOnlyLog").replace("writer.syncNow();", "")
                        .andIn("LogLoading").replace("house, isLastWithData()", "house, rest.size() == 1"));
    }

    @Test
    void anExceptionInsideTheJdkIsReportedWithItsCaller() {
        assertCaught("aServerRestartsAfterAPowerFailureDuringARewrite", "(AppendOnlyLog.java:",
                PlantedBug.in("AppendOnlyLog").replace("writer.syncNow();", "new java.util.ArrayList<String>().get(0);"));
    }

    @Test
    @Rejects("SIM-7")
    void subscribersHaveNoOutputLimit() {
        assertCaught("aSubscriberThatNeverReadsIsDisconnected", "buffer: ",
                PlantedBug.in("ClientLimits").replace(".of(client.type())", ".of(ClientType.NORMAL)"));
    }

    @Test
    @Rejects("SIM-8")
    void aReplicaGivesUp() {
        assertCaught("aReplicaReconnectsAfterItsMasterRestarts", "liveness: ",
                PlantedBug.in("readis.replication.ReplicaRole")
                        .replace("case Disconnected _ -> connect(now);", "case Disconnected _ -> { }"));
    }
}
