package readis.storage;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by a property of its law.
@Tag("ci")
class KeyspacePlantedBugsTest {

    @Test
    @Rejects("STO-3")
    void scanReturnsExpiredKeys() {
        PlantedBug.in(IterationCommands.class).replace("database.peek(key)", "database.contents().value(key)")
                .assertCaughtBy(GenericCommandsTest.class, "aFullScanReturnsEachLiveMatchingKeyOnce");
    }

    @Test
    @Rejects("STO-6")
    void delCountsAnExpiredKey() {
        PlantedBug.in(KeyCommands.class).replace("database.remove(key)", "database.erase(key)")
                .assertCaughtBy(DatabaseMachineProperties.class, "everyCommandDoesWhatTheModelDoes");
    }

    @Test
    @Rejects("STO-7")
    void swapdbIsNotReplayed() {
        PlantedBug.in(DatabaseCommands.class).replace("keyspace.effects().changed(1);", "")
                .assertCaughtBy(DatabaseMachineProperties.class, "replayingTheEffectsReproducesTheKeyspace");
    }

    @Test
    @Rejects("STO-7")
    void execIsReplayedBesidesItsCommands() {
        PlantedBug.in(Effects.class).replace("changesBeforeOuter.pop(); rewritten = true;", "changesBeforeOuter.pop();")
                .assertCaughtBy(EffectsProperties.class, "aCommandWithAllInsideItIsOneGroup");
    }

    @Test
    @Rejects("STO-8")
    void aFlushWithABadOptionRuns() {
        PlantedBug.in(DatabaseCommands.class).replace("request.size() > 2 ||", "")
                .assertCaughtBy(GenericCommandsTest.class, "badArgumentsChangeNothing");
    }

    @Test
    @Rejects("STO-9")
    void moveToIsPublishedInTheSourceDatabase() {
        PlantedBug.in(RenamingCommands.class)
                .replace("target.announce(Kind.GENERIC, \"move_to\"", "source.announce(Kind.GENERIC, \"move_to\"")
                .assertCaughtBy(DatabaseMachineProperties.class, "everyCommandDoesWhatTheModelDoes");
    }

    @Test
    @Rejects("STO-16")
    void renameDropsTheTtl() {
        PlantedBug.in(RenamingCommands.class).replace("deadline = database.deadline(from);", "deadline = Optional.empty();")
                .assertCaughtBy(DatabaseMachineProperties.class, "everyCommandDoesWhatTheModelDoes");
    }

    @Test
    @Rejects("STO-16")
    void aCopySharesItsValue() {
        PlantedBug.in(RenamingCommands.class).replace("value.get().copy()", "value.get()")
                .assertCaughtBy(DatabaseMachineProperties.class, "everyCommandDoesWhatTheModelDoes");
    }

    @Test
    @Rejects("STO-17")
    void swapdbWakesOnlyOneDatabase() {
        PlantedBug.in(BlockedClients.class).replace("onFlush(other);", "")
                .assertCaughtBy(BlockingMachineProperties.class, "blockedClientsGetWhatPollingInOrderWouldGet");
    }

    @Test
    @Rejects("STO-17")
    void theNewestClientIsServedFirst() {
        PlantedBug.in(BlockedClientQueue.class)
                .replace("entries.higherEntry(number)", "number == 0 ? entries.lastEntry() : entries.lowerEntry(number)")
                .assertCaughtBy(BlockingMachineProperties.class, "blockedClientsGetWhatPollingInOrderWouldGet");
    }

    @Test
    @Rejects("STO-33")
    void aSampleFavoursTheFirstMembers() {
        PlantedBug.in(Pool.class).replace("random.nextInt(toCome[0]--)", "random.nextInt(toCome[0]--) / 2")
                .assertCaughtBy(PoolProperties.class, "eachChoiceOfSeveralIsAsLikelyAsAnyOther");
    }

    @Test
    @Rejects("STO-39")
    void aDeletedKeyStaysInTheIndex() {
        PlantedBug.in(Contents.class).replace("partDeadlines.remove(key);", "")
                .assertCaughtBy(DatabaseMachineProperties.class, "everyCommandDoesWhatTheModelDoes");
    }

    @Test
    @Rejects("STO-39")
    void aNewDeadlineLeavesTheOldOneBehind() {
        PlantedBug.in(DeadlineIndex.class).replace("remove(name); Moment moment", "Moment moment")
                .assertCaughtBy(DeadlineIndexMachineProperties.class, "findsByNameAndByTime");
    }

    @Test
    @Rejects("STO-80")
    void aMovedValueIsRehashedByItsOldDatabase() {
        PlantedBug.in(Ledger.class).replace("resizing.remove(elastic);", "")
                .assertCaughtBy(DatabaseMachineProperties.class, "theRunningTotalIsTheSumOverTheValues");
    }
}
