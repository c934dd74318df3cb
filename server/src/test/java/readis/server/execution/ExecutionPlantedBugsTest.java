package readis.server.execution;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;
import readis.server.process.LoopClock;
import readis.server.statistics.Statistics;

/// Bugs in the real source, each caught by the property of its law.
@Tag("ci")
class ExecutionPlantedBugsTest {

    @Test
    @Rejects("SRV-3")
    void theClockAdvancesInsideExec() {
        PlantedBug.in(LoopClock.class).replace("!held && heldInstant.isEmpty()", "!held")
                .assertCaughtBy(CommandClockProperties.class, "anEventInsideExecDoesNotMoveTheClock");
    }

    @Test
    @Rejects("SRV-3")
    void timeAdvancesInsideExec() {
        PlantedBug.in(CommandExecutor.class).replace("command.categories().contains(AclCategory.TRANSACTION)", "false")
                .assertCaughtBy(CommandClockProperties.class, "bothClocksStandStillInsideExecAndScripts");
    }

    @Test
    @Rejects("SRV-3")
    void aBatchNeverReadsTheClockAgain() {
        PlantedBug.in(CommandExecutor.class).replace("clock.advance(nanos);", "")
                .assertCaughtBy(CommandClockProperties.class, "aBatchReadsTheClockAgainAfterAMillisecondOfWork");
    }

    @Test
    @Rejects("SRV-32")
    void aBlockingCommandIsCountedTwice() {
        PlantedBug.in(CommandExecutor.class).replace("if (!blocks) {", "if (true) {")
                .assertCaughtBy(CommandStatisticsProperties.class, "everyCommandAndEveryErrorIsCountedOnce");
    }

    @Test
    @Rejects("SRV-32")
    void aRejectionIsNotAnError() {
        PlantedBug.in(Statistics.class).replace("of(command).rejected++; failed(error);", "of(command).rejected++;")
                .assertCaughtBy(CommandStatisticsProperties.class, "everyCommandAndEveryErrorIsCountedOnce");
    }
}
