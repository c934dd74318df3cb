package readis.storage.streams;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by a test of its law.
@Tag("ci")
class StreamPlantedBugsTest {

    @Test
    @Rejects("STO-7")
    void aDeliveryIsReplayedWithoutItsTime() {
        PlantedBug.in(GroupWork.class).replace("TIME, time,", "TIME, ZERO,")
                .assertCaughtBy(StreamReplayProperties.class, "replayLeadsToTheSameGroups");
    }

    @Test
    @Rejects("STO-8")
    void xdelDeletesBeforeItHasParsedAllIds() {
        PlantedBug.in(EntryCommands.class).replace("for (StreamId id : ids(request, 2))",
                        "stream.get().delete(IdSyntax.exact(request.word(2))); for (StreamId id : ids(request, 2))")
                .assertCaughtBy(StreamEventProperties.class, "whoWasRefusedHasChangedNothing");
    }

    @Test
    @Rejects("STO-51")
    void theClockIsComparedWithASignedId() {
        PlantedBug.in(NewId.class).replace("Long.compareUnsigned(", "Long.compare(")
                .assertCaughtBy(IdSyntaxProperties.class, "anAutomaticIdIsTheClocksOrElseTheNextOne");
    }

    @Test
    @Rejects("STO-50")
    void theLastDeletedIdCountsAsTheGreatest() {
        PlantedBug.in(StreamValue.class).replace("deleted && id.isAfter(maxDeleted)", "deleted")
                .assertCaughtBy(StreamLogProperties.class, "aStreamIsAList");
    }

    @Test
    @Rejects("STO-50")
    void xaddAcceptsTheLastIdAgain() {
        PlantedBug.in(NewId.class).replace("id.isAfter(last) ?", "!last.isAfter(id) ?")
                .assertCaughtBy(XaddEnumerationTest.class, "everyCombinationOfOptionsOnEveryKeyState");
    }

    @Test
    @Rejects("STO-51")
    void sequencesAreSigned() {
        PlantedBug.in(StreamId.class).replace("Long.compareUnsigned(sequence,", "Long.compare(sequence,")
                .assertCaughtBy(IdSyntaxProperties.class, "idsStandInTheOrderOfTheirNumbers");
    }

    @Test
    @Rejects("STO-52")
    void aNodeDoesNotCountDeletedEntries() {
        PlantedBug.in(StreamNode.class).replace("deleted() + 1", "deleted()")
                .assertCaughtBy(NodeProperties.class, "aNodeIsAsRedisDescribesIt");
    }

    @Test
    @Rejects("STO-53")
    void approximateTrimmingIgnoresItsLimit() {
        PlantedBug.in(EntryLog.class).replace("how.limit() > 0 &&", "false &&")
                .assertCaughtBy(TrimmingProperties.class, "approximateTrimmingTakesWholeNodes");
    }

    @Test
    @Rejects("STO-54")
    void aClaimedEntryStaysWithItsOldConsumer() {
        PlantedBug.in(ConsumerGroup.class).replace("entry.consumer().pending().remove(id); entry.belongTo", "entry.belongTo")
                .assertCaughtBy(PendingProperties.class, "whatIsPendingBelongsToOneConsumer");
    }

    @Test
    @Rejects("STO-55")
    void theLastDeliveredEntryIsDeliveredAgain() {
        PlantedBug.in(GroupReadCommand.class).replace("group.lastDelivered().next()", "group.lastDelivered()")
                .assertCaughtBy(DeliveryProperties.class, "everyEntryIsDeliveredOnce");
    }

    @Test
    @Rejects("STO-56")
    void theFirstEntryCountsAsUnread() {
        PlantedBug.in(ReadCounter.class).replace("toFirst == 0 ? gone + 1 : gone", "gone")
                .assertCaughtBy(LagProperties.class, "theLagIsRightOrUnknown");
    }

    @Test
    @Rejects("STO-57")
    void aBlockedReaderResolvesDollarAgain() {
        PlantedBug.in(ReadCommand.class).replace("withIds(request, options, seen)", "request")
                .assertCaughtBy(WaitingProperties.class, "whoWaitsGetsWhatWasNewFirst");
    }

    @Test
    @Rejects("STO-58")
    void xautoclaimSkipsTheEntryAtItsCursor() {
        PlantedBug.in(AutoclaimCommand.class).replace("ceilingKey(options.start())", "higherKey(options.start())")
                .assertCaughtBy(GroupMachineProperties.class, "groupsBehaveAsTheirModel");
    }

    @Test
    @Rejects("STO-19")
    void xackChangesAStreamBeforeASnapshotCopiesIt() {
        assertThat(PlantedBug.in("PendingCommands").replace("database.beforeChange(request.word(1));", "")
                .failureOf("StreamCommandLawsTest")).hasMessageStartingWith("XACK ").hasMessageContaining("beforeChange");
    }
}
