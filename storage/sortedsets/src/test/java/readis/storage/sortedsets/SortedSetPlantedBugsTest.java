package readis.storage.sortedsets;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by a test of its law.
@Tag("ci")
class SortedSetPlantedBugsTest {

    @Test
    @Rejects("STO-40")
    void aSpanDoesNotShrink() {
        PlantedBug.in(SkipList.class).replace("before.span--;", "")
                .assertCaughtBy(SkipListProperties.class, "isASortedList");
    }

    @Test
    @Rejects("STO-41")
    void everyNodeHasOneLevel() {
        PlantedBug.in(SkipList.class).replace("random.nextInt(ONE_IN) == 0", "false")
                .assertCaughtBy(LogarithmProperties.class, "ranksAreFoundInLogarithmicTime");
    }

    @Test
    @Rejects("STO-42")
    void aListpackTruncatesScores() {
        PlantedBug.in(PackedRanking.class).replace("score == (long) score &&", "")
                .assertCaughtBy(EncodingProperties.class, "theEncodingNeverShows");
    }

    @Test
    @Rejects("STO-43")
    void anExclusiveMinimumIsIncluded() {
        PlantedBug.in(ScoreInterval.class).replace("score <= min", "score < min")
                .assertCaughtBy(RangeProperties.class, "aRangeHasTheMembersThatAreInIt");
    }

    @Test
    @Rejects("STO-44")
    void aDifferenceNeedsOnlyOneSetWithoutTheMember() {
        PlantedBug.in(Combination.class).replace("others.stream().allMatch(", "others.stream().anyMatch(")
                .assertCaughtBy(CombinationProperties.class, "combinesAsSetTheoryDoes");
    }

    @Test
    @Rejects("STO-45")
    void aClientBlocksOnItsFirstKeyOnly() {
        PlantedBug.in(PopCommands.class).replace("session.database(), keys,", "session.database(), keys.subList(0, 1),")
                .assertCaughtBy(BlockingPopProperties.class, "blockedClientsAreServedInOrder");
    }

    @Test
    @Rejects("STO-46")
    void zpopmaxReturnsTheLowestPoppedMemberFirst() {
        PlantedBug.in(PopCommands.class).replace("ranks, end == End.MAX, visitor", "ranks, false, visitor")
                .assertCaughtBy(SortedSetMachineProperties.class, "everyCommandDoesWhatTheModelDoes");
    }

    @Test
    @Rejects("STO-9")
    void anEqualScoreCountsAsAChange() {
        PlantedBug.in(AddCommands.class).replace("if (after != before)", "if (true)")
                .assertCaughtBy(ZaddEnumerationTest.class, "everyCombinationOfOptionsOnEveryKeyState");
    }

    @Test
    @Rejects("STO-45")
    void aClientWaitsOnlyForItsFirstKey() {
        PlantedBug.in("storage.BlockedClients").replace("keys().stream().map", "keys().stream().limit(1).map")
                .assertCaughtBy(BlockingPopProperties.class, "blockedClientsAreServedInOrder");
    }
}
