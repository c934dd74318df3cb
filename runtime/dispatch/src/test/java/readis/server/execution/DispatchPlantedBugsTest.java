package readis.server.execution;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;
import readis.server.statistics.Statistics;

/// Bugs in the real source, each caught by the property of its law.
@Tag("ci")
class DispatchPlantedBugsTest {

    @Test
    @Rejects("SRV-2")
    void theGatesAreAskedInReverse() {
        PlantedBug.in(CommandExecutor.class).replace("this.allGates = gates;", "this.allGates = gates.reversed();")
                .assertCaughtBy(GateChainProperties.class, "theFirstAnswerDecides");
    }

    @Test
    @Rejects("SRV-2")
    void anAnswerDoesNotStopTheCommand() {
        PlantedBug.in(GateChain.class).replace("!(verdict instanceof Verdict.Pass)", "verdict instanceof Verdict.Postpone")
                .assertCaughtBy(GateChainProperties.class, "theFirstAnswerDecides");
    }

    @Test
    @Rejects("SRV-3")
    void theClockAdvancesInsideExec() {
        PlantedBug.in(CommandExecutor.class).replace("if (!origin.isNested()) {", "if (origin != CommandOrigin.SCRIPT) {")
                .assertCaughtBy(CommandClockProperties.class, "bothClocksStandStillInsideExecAndScripts");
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
    @Rejects("SRV-23")
    void anAdminCommandKeepsTheChoiceOfGates() {
        PlantedBug.in(CommandExecutor.class).replace("command.has(CommandFlag.ADMIN) ||", "")
                .assertCaughtBy(FeatureSkippingProperties.class, "aFeatureTakesPartExactlyWhileItIsOn");
    }

    @Test
    @Rejects("SRV-30")
    void aGateAppliesOnlyToItsFirstOrigin() {
        PlantedBug.in(CommandGate.class).replace("EnumSet.of(first, others)", "EnumSet.of(first)")
                .assertCaughtBy(GateChainProperties.class, "aCommandPassesExactlyTheGatesOfItsOrigin");
    }

    @Test
    @Rejects("SRV-30")
    void aClientServedDuringAReplayedScriptCountsAsReplayed() {
        PlantedBug.in(CommandExecutor.class).replace("wasReplaying && origin.isNested()", "wasReplaying")
                .assertCaughtBy(GateChainProperties.class, "noGateRefusesWhatRunsInsideAReplayedCommand");
    }

    @Test
    @Rejects("SRV-31")
    void aHalfDoneCommandIsPropagated() {
        PlantedBug.in(CommandExecutor.class).replace("keyspace.effects().abandon();", "")
                .assertCaughtBy(HookOrderProperties.class, "hooksSurroundTheHandlerAndPrecedeItsEffects");
    }

    @Test
    @Rejects("SRV-31")
    void anEffectGoesToTheDatabaseSelectedLast() {
        PlantedBug.in(CommandExecutor.class)
                .replace("effects().end(database, request)", "effects().end(session.database(), request)")
                .assertCaughtBy(HookOrderProperties.class, "hooksSurroundTheHandlerAndPrecedeItsEffects");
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
