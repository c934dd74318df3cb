package readis.expiration;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by a property of its law.
@Tag("ci")
class ExpirationPlantedBugsTest {

    @Test
    @Rejects("EXP-1")
    void keysListsAnExpiredKey() {
        PlantedBug.in("storage.IterationCommands").replace(" && !database.isDead(key)", "")
                .assertCaughtBy(DeathProperties.class, "noCommandSeesTheDead");
    }

    @Test
    @Rejects("EXP-2")
    void setKeepsTheTtl() {
        PlantedBug.in("StringCommands").replace("database.set(key, value);", "database.update(key, value);")
                .assertCaughtBy(DeadlineProperties.class, "setDiscardsAnyEarlierDeadline");
    }

    @Test
    @Rejects("EXP-3")
    void aTtlGrowsWithTheClock() {
        PlantedBug.in(ExpirationCommands.class).replace("deadline - clock.millis()", "deadline + clock.millis()")
                .assertCaughtBy(DeadlineProperties.class, "aTimeToLiveNeverGrowsByItself");
    }

    @Test
    @Rejects("EXP-4")
    void persistOnlyReportsTheTtl() {
        PlantedBug.in(ExpirationCommands.class).replace("database.clearDeadline(key)", "database.deadline(key).isPresent()")
                .assertCaughtBy(ExpireOptionsProperties.class, "persistRemovesATtlAndNothingElse");
    }

    @Test
    @Rejects("EXP-5")
    void aHugeTtlOverflowsAndDeletesTheKey() {
        PlantedBug.in(ExpirationCommands.class).replace("Math.addExact(clock.millis(), amount)", "clock.millis() + amount")
                .assertCaughtBy(ExpireOptionsProperties.class, "everyUnitWithEveryBoundaryTime");
    }

    @Test
    @Rejects("EXP-6")
    void gtAcceptsAnEqualTime() {
        PlantedBug.in(ExpireCondition.class).replace("wanted > present.get()", "wanted >= present.get()")
                .assertCaughtBy(ExpireOptionsProperties.class, "upToThreeConditionsInAnyOrder");
    }

    @Test
    @Rejects("EXP-7")
    void aKeyExpiresOneMillisecondLate() {
        PlantedBug.in(ClockDeadlines.class).replace("> deadline", "> deadline + 1")
                .assertCaughtBy(ExpireOptionsProperties.class, "aKeyExpiresOneMillisecondAfterItsDeadline");
    }

    @Test
    @Rejects("EXP-8")
    void onlyTheFirstDatabaseIsSampled() {
        PlantedBug.in(ActiveExpiry.class).replace("(nextDatabase + 1) % databases.size()", "0")
                .assertCaughtBy(ActiveExpiryScenarioProperties.class, "exactlyTheExpiredKeysAreDeleted");
    }

    @Test
    @Rejects("EXP-9")
    void aCycleTakesTwiceItsBudget() {
        PlantedBug.in(ActiveExpiry.class).replace("sweep(database, start + budget);", "sweep(database, start + 2 * budget);")
                .assertCaughtBy(ActiveExpiryProperties.class, "aCycleEndsWhenItsTimeIsOver");
    }

    @Test
    @Rejects("EXP-10")
    void aCycleDeletesKeysTenMillisecondsEarly() {
        PlantedBug.in(ActiveExpiry.class).replace("keyspace.isDead(deadline)", "keyspace.isDead(deadline - 10)")
                .assertCaughtBy(ActiveExpiryProperties.class, "nobodyNoticesIt");
    }

    @Test
    @Rejects("EXP-11")
    void evictionOverestimatesWhatItFreed() {
        PlantedBug.in(Eviction.class).replace("tooMuch -= evict(", "tooMuch -= 2 * evict(")
                .assertCaughtBy(EvictionProperties.class, "aCommandFindsTheMemoryUnderTheLimit");
    }

    @Test
    @Rejects("EXP-12")
    void volatileRandomEvictsAnyKey() {
        PlantedBug.in(Selection.class).replace("anyKey(policy.isForMortals(), random)", "anyKey(false, random)")
                .assertCaughtBy(EvictionCandidateProperties.class, "onlyCandidatesAreEvictedAndOnlyAboveTheLimit");
    }

    @Test
    @Rejects("EXP-13")
    void aFullServerRefusesDel() {
        PlantedBug.in(Eviction.class).replace("outOfMemory && mayNeedMemory", "outOfMemory")
                .assertCaughtBy(EvictionProperties.class, "whoIsRefusedHasChangedNothing");
    }

    @Test
    @Rejects("EXP-14")
    void aFullPoolDropsItsBestCandidate() {
        PlantedBug.in(EvictionPool.class).replace("candidates.removeFirst();", "candidates.removeLast();")
                .assertCaughtBy(EvictionPoolProperties.class, "theMostUselessAreKeptAndLeaveFirst");
    }

    @Test
    @Rejects("EXP-15")
    void theCounterWrapsAround() {
        PlantedBug.in("storage.FrequencyCounter").replace("count < MOST &&", "")
                .assertCaughtBy(FrequencyCounterProperties.class, "theCountRisesByOneAtMostAndFallsWithTime");
    }

    @Test
    @Rejects("EXP-16")
    void anEvictionIsNotPropagated() {
        PlantedBug.in(Eviction.class).replace("database.evict(candidate.key())", "database.erase(candidate.key())")
                .assertCaughtBy(EvictionProperties.class, "eachWhoGoesIsAnEventAndADelOfItsOwn");
    }

    @Test
    @Rejects("EXP-17")
    void evictionIgnoresItsTimeBudget() {
        PlantedBug.in(Eviction.class).replace("stopwatch.getAsLong() - start > patience()", "false")
                .assertCaughtBy(EvictionProperties.class, "aCommandWaitsNoLongerThanItMust");
    }

    @Test
    @Rejects("EXP-18")
    void lruIgnoresIdleTime() {
        PlantedBug.in(Selection.class).replace(": clock.idleSeconds(value)", ": 0")
                .assertCaughtBy(CacheHitProperties.class, "aFewSamplesAreNearlyAsGoodAsTheExactOrder");
    }

    @Test
    @Rejects("EXP-19")
    void lfuEvictsTheMostUsedKey() {
        PlantedBug.in(Selection.class).replace("FrequencyCounter.MOST - clock.frequency(value)", "clock.frequency(value)")
                .assertCaughtBy(CacheHitProperties.class, "whoCountsUsesIsNotImpressedByAScan");
    }

    @Test
    @Rejects("EXP-20")
    void hexistsFindsAnExpiredField() {
        PlantedBug.in("MortalHash").replace("return find(name).isPresent();", "return stored(name).isPresent();")
                .assertCaughtBy(FieldDeathProperties.class, "noCommandSeesADeadField");
    }

    @Test
    @Rejects("EXP-21")
    void hincrbyDropsTheTtlOfItsField() {
        PlantedBug.in("MortalHash").replace("replace(name, value);", "set(name, value);")
                .assertCaughtBy(FieldDeadlineProperties.class, "whatIsChangedOrTakenElsewhereKeepsItsDeadline");
    }

    @Test
    @Rejects("EXP-22")
    void theEffectHasTheWrongUnit() {
        PlantedBug.in(FieldExpirationCommands.class).replace("Bytes.of(\"HPEXPIREAT\")", "Bytes.of(\"HEXPIREAT\")")
                .assertCaughtBy(FieldDeadlineProperties.class, "allHexpiresAreOne");
    }

    @Test
    @Rejects("EXP-23")
    void aFieldWithoutATtlSatisfiesXx() {
        PlantedBug.in(FieldExpirationCommands.class).replace(".filter(deadline -> deadline != Value.NEVER)", "")
                .assertCaughtBy(FieldDeadlineProperties.class, "conditionsHoldFieldByField");
    }

    @Test
    @Rejects("EXP-24")
    void hpersistOnlyPostponesExpiry() {
        PlantedBug.in(FieldExpirationCommands.class)
                .replace("setDeadline(name, Value.NEVER)", "setDeadline(name, clock.millis() + 1_000_000)")
                .assertCaughtBy(FieldDeadlineProperties.class, "hpersistUndoesHexpire");
    }

    @Test
    @Rejects("EXP-25")
    void fieldExpiryIgnoresItsTimeBudget() {
        PlantedBug.in(FieldSearch.class).replace("&& stopwatch.getAsLong() < end", "")
                .assertCaughtBy(FieldSearchProperties.class, "aCycleEndsWhenItsTimeIsOver");
    }

    @Test
    @Rejects("EXP-26")
    void theLatestDeadlineIsEvictedFirst() {
        PlantedBug.in(Selection.class).replace("? -deadline", "? deadline")
                .assertCaughtBy(EvictionOrderProperties.class, "keysAreEvictedInTheOrderOfTheModel");
    }
}
