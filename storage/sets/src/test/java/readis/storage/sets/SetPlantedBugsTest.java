package readis.storage.sets;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by a test of its law.
@Tag("ci")
class SetPlantedBugsTest {

    @Test
    @Rejects("STO-30")
    void aWideNegativeNumberIsAppended() {
        PlantedBug.in(Intset.class).replace("number < 0 ? 0 : size", "size")
                .assertCaughtBy(IntsetProperties.class, "isASortedSetInRedisBytes");
    }

    @Test
    @Rejects("STO-31")
    void anIntersectionSkipsASet() {
        PlantedBug.in(SetAlgebra.class).replace("sets.stream().skip(1)", "sets.stream().skip(2)")
                .assertCaughtBy(SetMachineProperties.class, "theEncodingNeverShows");
    }

    @Test
    @Rejects("STO-32")
    void aListpackConvertsOneMemberLate() {
        PlantedBug.in(SetEncodings.class).replace("allowsPacked(set.size() + 1L,", "allowsPacked(set.size(),")
                .assertCaughtBy(SetEncodingProperties.class, "changesAsInRedis");
    }

    @Test
    @Rejects("STO-33")
    void theFirstMemberIsNeverPicked() {
        PlantedBug.in(NumberSet.class).replace("random.nextInt(numbers.size())", "random.nextInt(1, numbers.size())")
                .assertCaughtBy(FairPickProperties.class, "allAreTakenAlike");
    }

    @Test
    @Rejects("STO-36")
    void aScanEndsAfterItsFirstCall() {
        PlantedBug.in(SetCommands.class).replace("ScanStep.reply(next,", "ScanStep.reply(0,")
                .assertCaughtBy(SetScanAndSampleProperties.class, "aFullScanReturnsEveryElementThatStays");
    }

    @Test
    void theSecondAlgorithmOfSdiffRemovesNothing() {
        PlantedBug.in(SetAlgebra.class).replace("others.forEach(set -> set.forEach(rest::remove));", "")
                .assertCaughtBy(DifferenceProperties.class, "theDifferenceIsTheSameForFewAndForManySets");
    }
}
