package readis.testing;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;

/// Bugs in faults and in the clock that their properties catch.
@Tag("ci")
class TestRedisMutantsTest {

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
}
