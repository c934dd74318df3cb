package readis.testing;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;

/// Bugs in faults, the clock and `reset()` that their properties catch.
@Tag("ci")
class TestRedisMutantsTest {

    private static final String RESET = "ResetProperties#resetLeavesAnEmptyServerThatServes";

    @Test
    void theMemoryGateIgnoresInjectedOutOfMemory() {
        PlantedBug.in("expiration.Eviction").replace("> 0 || isSimulatedFull", "> 0")
                .assertCaughtBy("FaultsMachineProperties#injectedOutOfMemoryIsLikeTheRealOne");
    }

    @Test
    void aQueuedTransactionRunsDuringLoading() {
        PlantedBug.in("TransactionGates").replace("transactions.lacks(session, command, request, LOADING)",
                        "!command.has(LOADING)")
                .assertCaughtBy("FaultsMachineProperties#aRefusedCommandOrTransactionChangesNothing");
    }

    @Test
    void resetKeepsDelayedCommands() {
        PlantedBug.in("testing.RequestInterceptor").replace("delayed.keySet().forEach(resume); delayed.clear();", "")
                .assertCaughtBy("FaultsMachineProperties#noDelayedWriteOutlivesReset");
    }

    @Test
    void settingTheTimeExpiresNothing() {
        PlantedBug.in("ServerGroup").replace("jump(() -> clock.set(time));", "clock.set(time);")
                .assertCaughtBy("ClockMachineProperties#keysExpireExactlyByTheFrozenClock");
    }

    @Test
    void blockedClientsKeepTheirDeadlinesWhenTheClockGoesBack() {
        PlantedBug.in("Timeouts").replace("blocked.shiftDeadlines(millis);", "")
                .assertCaughtBy(RESET);
    }

    @Test
    void aJumpMakesReplicasLag() {
        PlantedBug.in("Timeouts").replace("replication.replicas().shiftLastReceived(millis);", "")
                .assertCaughtBy(RESET);
    }

    @Test
    void theLibraryUsesTheNamesThatClientsUse() {
        PlantedBug.in("EmbeddedServer").replace("findOriginal(request)", "find(request)")
                .assertCaughtBy(RESET);
    }

    @Test
    void aPauseStopsTheLibrary() {
        PlantedBug.in("EmbeddedServer").replace("CommandOrigin.MASTER", "CommandOrigin.CLIENT")
                .assertCaughtBy(RESET);
    }

    @Test
    void anErrorIsIgnored() {
        PlantedBug.in("ServerControl").replace("return checked(send(words), words);", "return send(words);")
                .assertCaughtBy(RESET);
    }

    @Test
    void aDelayedPauseOutlivesReset() {
        PlantedBug.in("ServerReset")
                .replace("server.faults().end()); all.forEach(ServerReset::endPause);", "server.faults().end());")
                .assertCaughtBy(RESET);
    }

    @Test
    void readingTheTimeIsNoUseOfTheClock() {
        PlantedBug.in("readis.testing.TestClock")
                .replace("return forApplications.instant();", "return TestClock.this.instant();")
                .assertCaughtBy("RunningClockTest#overshootEndsTheMillisecondThatACommandHasRead");
    }
}
