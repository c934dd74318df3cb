package readis.server.execution;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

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
        PlantedBug.in(CommandExecutor.class).replace("effects.abandon();", "")
                .assertCaughtBy(HookOrderProperties.class, "hooksSurroundTheHandlerAndPrecedeItsEffects");
    }

    @Test
    @Rejects("SRV-31")
    void anEffectGoesToTheDatabaseSelectedLast() {
        PlantedBug.in(CommandExecutor.class)
                .replace("effects().end(database, request)", "effects().end(session.database(), request)")
                .assertCaughtBy(HookOrderProperties.class, "hooksSurroundTheHandlerAndPrecedeItsEffects");
    }
}
