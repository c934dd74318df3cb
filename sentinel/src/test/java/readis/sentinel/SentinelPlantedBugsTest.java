package readis.sentinel;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Each law's property must fail on a bug planted in the real source.
@Tag("ci")
class SentinelPlantedBugsTest {

    @Test
    @Rejects("SEN-1")
    void votingTwiceInAnEpoch() {
        PlantedBug.in(LeaderElection.class).replace("epoch() >= epoch", "epoch() > epoch")
                .assertCaughtBy(SentinelProperties.class, "eachEpochHasOneVotePerSentinelAndOneLeader");
    }

    @Test
    @Rejects("SEN-1")
    void notSavingAVote() {
        PlantedBug.in(DurableState.class).replace("vote = vote; isDirty = true;", "vote = vote;")
                .assertCaughtBy(ElectionProperties.class, "noInterleavingElectsTwoLeaders");
    }

    @Test
    @Rejects("SEN-1")
    void countingVotesOfDifferentEpochs() {
        PlantedBug.in(LeaderElection.class).replace("forMe::equals", "vote -> vote.candidate().equals(forMe.candidate())")
                .assertCaughtBy(ElectionProperties.class, "noInterleavingElectsTwoLeaders");
    }

    @Test
    @Rejects("SEN-2")
    void neverDemotingTheOldMaster() {
        PlantedBug.in(InfoReader.class).replace("repoint(replica, \"+convert-to-slave\");", "")
                .assertCaughtBy(SentinelProperties.class, "afterTheFaultsEndAllAgreeOnOneMaster");
    }

    @Test
    @Rejects("SEN-3")
    void winningWithoutTheQuorum() {
        PlantedBug.in(LeaderElection.class).replace("&& votes >= master.quorum", "")
                .assertCaughtBy(ElectionProperties.class, "aLeaderNeedsAMajorityAndTheQuorum");
    }

    @Test
    @Rejects("SEN-4")
    void preferringTheLowerOffset() {
        PlantedBug.in(ReplicaSelection.class).replace("reverseOrder", "naturalOrder")
                .assertCaughtBy(ReplicaSelectionProperties.class, "theBestEligibleReplicaIsSelected");
    }

    @Test
    @Rejects("SEN-5")
    void actingBeforeTheSave() {
        PlantedBug.in(SentinelState.class).replace("durable.commit();", "")
                .assertCaughtBy(SentinelProperties.class, "theFileIsSavedBeforeAnyChangeIsPublished");
    }

    @Test
    @Rejects("SEN-6")
    void adoptingAnEqualEpoch() {
        PlantedBug.in(HelloExchange.class).replace("hello.configEpoch() >", "hello.configEpoch() >=")
                .assertCaughtBy(ElectionProperties.class, "theHighestConfigurationEpochWins");
    }

    @Test
    @Rejects("SEN-7")
    void countingEveryReplyAsAgreement() {
        PlantedBug.in(DownDetector.class).replace("down == 1", "true")
                .assertCaughtBy(ElectionProperties.class, "aFailoverStartsOnlyWhenAQuorumReportsTheMasterDown");
    }

    @Test
    @Rejects("SEN-8")
    void ignoringAClockThatGoesBackwards() {
        PlantedBug.in(SentinelNode.class).replace("elapsed < 0 ||", "")
                .assertCaughtBy(MonitoringProperties.class, "aClockJumpSuspendsAllActionForThirtySeconds");
    }

    @Test
    @Rejects("SEN-9")
    void connectingToAnUnresolvedName() {
        PlantedBug.in(InstanceConnector.class).replace("!instance.address.isResolved()", "false")
                .assertCaughtBy(InputProperties.class, "survivesAnyInfo");
    }
}
