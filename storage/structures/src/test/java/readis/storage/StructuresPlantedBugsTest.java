package readis.storage;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by a property of its law.
@Tag("ci")
class StructuresPlantedBugsTest {

    @Test
    @Rejects("STO-1")
    void removingAnEntryCutsOffItsChain() {
        PlantedBug.in(Dict.class).replace("before.next = entry.next;", "before.next = null;")
                .assertCaughtBy(DictMachineProperties.class, "answersAsAMapDoes");
    }

    @Test
    @Rejects("STO-2")
    void anOperationMovesTwoBuckets() {
        PlantedBug.in(Dict.class).replace("rehash(1);", "rehash(2);")
                .assertCaughtBy(DictRehashProperties.class, "aDictGrowsBucketByBucket");
    }

    @Test
    @Rejects("STO-3")
    void aScanRepeatsKeysAfterTheTableShrinks() {
        PlantedBug.in(Dict.class).replace("!isPassed(key, cursor)", "true")
                .assertCaughtBy(DictScanProperties.class, "everyKeyThatStaysIsSeenOnce");
    }

    @Test
    @Rejects("STO-4")
    void theHashOmitsTheLength() {
        PlantedBug.in(SipHash.class).replace("(long) bytes.length() << 56", "0")
                .assertCaughtBy(SipHashProperties.class, "isSipHashOneTwo");
    }

    @Test
    @Rejects("STO-10")
    void onlyTheHeadOfAChainIsDrawn() {
        PlantedBug.in(Dict.class).replace("(int) (place % PLACES)", "0")
                .assertCaughtBy(RandomKeyProperties.class, "drawsExactlyTheKeysThatAreThere");
    }

    @Test
    @Rejects("STO-20")
    void aWriteToTheOriginalShowsInItsCopy() {
        PlantedBug.in("listpack.Listpack").replace("isShared = true; return copy;", "return copy;")
                .assertCaughtBy("ListpackProperties#isAList");
    }

    @Test
    @Rejects("STO-21")
    void anEntryIsNotValidated() {
        PlantedBug.in("listpack.Listpack").replace("!EntryFormat.isSound(array, entry)", "false")
                .assertCaughtBy("ListpackReadProperties#whatIsBrokenIsRefusedOrHarmless");
    }
}
