package readis.transactions;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;
import readis.storage.Effects;

/// Bugs in the real source, each caught by the property of its law.
@Tag("ci")
class TransactionPlantedBugsTest {

    @Test
    @Rejects("TRX-1")
    void aQueuedReadRunsAtOnce() {
        PlantedBug.in(Transactions.class)
                .replace("if (!transaction.isOpen() || NEVER_QUEUED",
                        "if (!transaction.isOpen() || command.has(CommandFlag.READONLY) || NEVER_QUEUED")
                .assertCaughtBy(TransactionMachineProperties.class, "whatIsQueuedHappensAtExecAndAlone");
    }

    @Test
    @Rejects("TRX-1")
    void execRunsTheQueueBackwards() {
        PlantedBug.in(Transactions.class).replace("queued : transaction.queue()", "queued : transaction.queue().reversed()")
                .assertCaughtBy(TransactionMachineProperties.class, "whatIsQueuedHappensAtExecAndAlone");
    }

    @Test
    @Rejects("TRX-2")
    void execIgnoresARejectedCommand() {
        PlantedBug.in(Transactions.class).replace("if (transaction.isBroken())", "if (false)")
                .assertCaughtBy(TransactionMachineProperties.class, "whatCouldNotBeQueuedDoomsTheWhole");
    }

    @Test
    @Rejects("TRX-2")
    void anErrorBeforeMultiAbortsTheTransaction() {
        PlantedBug.in(Transaction.class).replace("broken = open;", "broken = true;")
                .assertCaughtBy(TransactionMachineProperties.class, "whatCouldNotBeQueuedDoomsTheWhole");
    }

    @Test
    @Rejects("TRX-3")
    void execStopsAtTheFirstError() {
        PlantedBug.in(Transactions.class)
                .replace("replies.add(door.run(",
                        "if (replies.stream().noneMatch(Reply.Error.class::isInstance)) replies.add(door.run(")
                .assertCaughtBy(TransactionMachineProperties.class, "anErrorUndoesNothingAndStopsNothing");
    }

    @Test
    @Rejects("TRX-4")
    void onlyTheFirstKeyIsWatched() {
        PlantedBug.in(Transactions.class).replace("i < request.size()", "i < 2")
                .assertCaughtBy(TransactionMachineProperties.class, "execRunsIfAndOnlyIfNothingWatchedHasChanged");
    }

    @Test
    @Rejects("TRX-4")
    void anUnnoticedExpiryIsNoChange() {
        PlantedBug.in(Watches.class).replace("watch.getValue() != Presence.DEAD &&", "false &&")
                .assertCaughtBy(WatchProperties.class, "execAgreesWithTheModel");
    }

    @Test
    @Rejects("TRX-4")
    void deletingAnExpiredKeyIsAChange() {
        PlantedBug.in(Watches.class).replace("transaction.watched().get(place) == Presence.DEAD", "false")
                .assertCaughtBy(WatchProperties.class, "execAgreesWithTheModel");
    }

    @Test
    @Rejects("TRX-4")
    void aKeyThatIsSwappedInIsNoChange() {
        PlantedBug.in(Watches.class).replace("wasThere || now == Presence.ALIVE", "wasThere")
                .assertCaughtBy(WatchProperties.class, "execAgreesWithTheModel");
    }

    @Test
    @Rejects("TRX-5")
    void eachQueuedCommandIsAGroupOfItsOwn() {
        PlantedBug.in(Effects.class)
                .replace("changesBefore = changesBeforeOuter.pop();", "changesBefore = changesBeforeOuter.pop(); handOut();")
                .assertCaughtBy(TransactionReplayProperties.class, "whatExecHasDoneIsOneGroup");
    }

    @Test
    @Rejects("TRX-6")
    void aQueuedCommandMayBlock() {
        PlantedBug.in(Transactions.class).replace("session.allowBlocking(false);", "")
                .assertCaughtBy(PatienceProperties.class, "nobodyWaitsInside");
    }

    @Test
    @Rejects("TRX-7")
    void discardKeepsItsWatches() {
        PlantedBug.in(Transactions.class).replace("watches.unwatch(transaction); transaction.end();", "transaction.end();")
                .assertCaughtBy(TraceProperties.class, "nothingIsLeft");
    }

    @Test
    @Rejects("TRX-7")
    void aKeyStaysWatchedByNoClient() {
        PlantedBug.in(Watches.class).replace("watchers.remove(place);", "")
                .assertCaughtBy(WatchProperties.class, "infoAndMemoryCountTheWatchesThatCanStillMatter");
    }
}
