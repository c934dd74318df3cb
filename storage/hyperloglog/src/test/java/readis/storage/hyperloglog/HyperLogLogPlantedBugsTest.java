package readis.storage.hyperloglog;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by a test of its law.
@Tag("ci")
class HyperLogLogPlantedBugsTest {

    @Test
    @Rejects("STO-63")
    void aDenseRegisterTakesTheLatestRank() {
        PlantedBug.in(DenseRegisters.class).replace("rank(string, register) >= rank", "rank(string, register) == rank")
                .assertCaughtBy(RegisterProperties.class, "registersHoldTheHighestRankOfTheirElements");
    }

    @Test
    @Rejects("STO-64")
    void theEstimateIsTwoPercentHigh() {
        PlantedBug.in(Estimator.class).replace("0.721347520444481703680", "0.736")
                .assertCaughtBy(EstimateProperties.class, "theErrorIsThatOfTheory");
    }

    @Test
    @Rejects("STO-65")
    void aMergeKeepsTheCachedCount() {
        PlantedBug.in(PfCommands.class).replace("target.outdateCache();", "")
                .assertCaughtBy(CacheProperties.class, "theCacheAnswersWhatWouldBeComputed");
    }

    @Test
    @Rejects("STO-66")
    void aRunMayPassTheLastRegister() {
        PlantedBug.in(SparseRegisters.class).replace("first + run > HyperLogLog.REGISTERS", "false")
                .assertCaughtBy(ForgedProperties.class, "nothingMakesTheCommandsFail");
    }

    @Test
    void theCachedCountKeepsOnlyItsLowByte() {
        PlantedBug.in(HyperLogLog.class).replace("estimate >>> Byte.SIZE * i", "estimate << Byte.SIZE * i")
                .assertCaughtBy(CachedCountProperties.class, "aCachedCountEqualsTheComputedOne");
    }
}
