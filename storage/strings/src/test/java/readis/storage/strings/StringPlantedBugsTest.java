package readis.storage.strings;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by a property of its law.
@Tag("ci")
class StringPlantedBugsTest {

    @Test
    @Rejects("STO-5")
    void nineBytesArePackedIntoALong() {
        PlantedBug.in(StringValue.class).replace("<= Embedded.LONGEST", "<= Embedded.LONGEST + 1")
                .assertCaughtBy(StringValueProperties.class, "theEncodingNeverShows");
    }

    @Test
    @Rejects("STO-11")
    void aCopySharesItsArray() {
        PlantedBug.in(RawString.class).replace("Arrays.copyOf(array, length), length", "array, length")
                .assertCaughtBy(RawStringProperties.class, "isAnArrayOfBytes");
    }

    @Test
    @Rejects("STO-12")
    void theSignificandHasOneBitLess() {
        PlantedBug.in(LongDouble.class).replace("SIGNIFICANT_BITS = 64", "SIGNIFICANT_BITS = 63")
                .assertCaughtBy(LongDoubleProperties.class, "addsWithSixtyFourSignificantBits");
    }

    @Test
    @Rejects("STO-13")
    void onlyTheFirstStringMaySkipAByte() {
        PlantedBug.in(LcsCommand.class).replace("Math.max(lengths[i - 1][j], lengths[i][j - 1])", "lengths[i - 1][j]")
                .assertCaughtBy(LcsProperties.class, "findsALongestCommonSubsequence");
    }

    @Test
    @Rejects("STO-18")
    void keepttlKeepsTheTtlOfAnExpiredKey() {
        PlantedBug.in(SetOptions.class).replace("Condition.ALWAYS || keepDeadline", "Condition.ALWAYS")
                .assertCaughtBy(SetOptionsProperties.class, "setWithUpToThreeOptionsInAnyOrder");
    }

    @Test
    @Rejects("STO-18")
    void aRelativeTimeOverflows() {
        PlantedBug.in(DeadlineUnit.class).replace("Math.addExact(now, number)", "now + number")
                .assertCaughtBy(SetOptionsProperties.class, "setWithBoundaryTimes");
    }

    @Test
    @Rejects("STO-18")
    void getexIsReplayedWithItsRelativeTime() {
        PlantedBug.in(GetexCommand.class).replace("replay(database, \"PEXPIREAT\", key, Bytes.of(deadline));", "")
                .assertCaughtBy(SetOptionsProperties.class, "getexWithUpToThreeOptionsAndBoundaryTimes");
    }

    @Test
    @Rejects("STO-18")
    void incrDropsTheTtl() {
        PlantedBug.in(CounterCommands.class)
                .replace("database.update(key, StringValue.of(after))", "database.set(key, StringValue.of(after))")
                .assertCaughtBy(StringCommandsProperties.class, "counters");
    }

    @Test
    @Rejects("STO-7")
    void setIsReplayedWithItsRelativeTime() {
        PlantedBug.in("StringCommands").replace("!options.isLasting() ||", "").assertCaughtBy("StringCommandLawsTest");
    }

    @Test
    @Rejects("STO-8")
    void msetDeletesAKeyBeforeItCountsItsArguments() {
        PlantedBug.in("ManyKeysCommands")
                .replace("requirePairs(request); store(",
                        "keyspace.of(session).erase(request.word(1)); requirePairs(request); store(")
                .assertCaughtBy("StringCommandLawsTest");
    }
}
