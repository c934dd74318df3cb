package readis.storage;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source that the properties over all data types catch.
@Tag("ci")
class StoragePlantedBugsTest {

    @Test
    @Rejects("STO-6")
    void lazyExpiryPropagatesNoDel() {
        PlantedBug.in(Database.class)
                .replace("\"DEL\"), key))); keyspace.countDeath();", "\"GET\"), key))); keyspace.countDeath();")
                .assertCaughtBy(AllCommandsProperties.class, "anExpiredKeyIsMissingAndItsDelComesFirst");
    }

    @Test
    @Rejects("STO-9")
    void setWithATtlPublishesNoExpireEvent() {
        PlantedBug.in("StringCommands").replace("database.announce(Kind.GENERIC, \"expire\", key);", "")
                .assertCaughtBy(EventProperties.class, "everyChangeIsAnnounced");
    }

    @Test
    @Rejects("STO-14")
    void setrangeWritesIntoTheArrayOfTheOldValue() {
        PlantedBug.in("RawString").replace("value.bytes().toArray()", "value.lend()")
                .assertCaughtBy(OverwritingProperties.class, "aWriteDoesNotChangeAKeyThatSharesTheValue");
    }

    @Test
    @Rejects("STO-36")
    void aScanSkipsABucketBetweenTwoCalls() {
        PlantedBug.in(ScanStep.class).replace("return next;", "return next == 0 ? 0 : next + 1;")
                .assertCaughtBy(MemberScanProperties.class, "everybodyWhoStaysIsSeen");
    }

    @Test
    @Rejects("STO-67")
    void aSmallLimitKeepsTheLastElements() {
        PlantedBug.in("sorting.Part").replace("order.reversed()", "order")
                .assertCaughtBy("SortProperties#aSmallPartOfManyIsThatOfAll");
    }

    @Test
    @Rejects("STO-68")
    void aFieldNameIncludesTheArrowHead() {
        PlantedBug.in("sorting.KeyPattern").replace("slice(arrow + 2,", "slice(arrow + 1,")
                .assertCaughtBy("PatternProperties#getFollowsThePattern");
    }

    @Test
    @Rejects("STO-80")
    void spareCapacityIsNotCounted() {
        PlantedBug.in("RawString").replace("JavaHeap.bytes(array.length)", "JavaHeap.bytes(length)")
                .assertCaughtBy(WeightProperties.class, "aWeightIsWhatTheObjectsTake");
    }
}
