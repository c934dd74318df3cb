package readis.client;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.laws.PlantedBug;

/// Bugs in the real source that the comparison with a bare connection must catch.
@Tag("ci")
class ReplPlantedBugsTest {

    private static final String PROPERTY = "theReplShowsWhatABareConnectionReceives";

    @Test
    void theRoleIsQueriedBeforeEveryPrompt() {
        PlantedBug.in(ReplSession.class).replace("documentation.fetchIfDue();",
                "if (!dialogue.isInTransaction()) { dialogue.ask(ReplicaStatus.QUESTION); }")
                .assertCaughtBy(ReplProperties.class, PROPERTY);
    }

    @ParameterizedTest
    @CsvSource({"lostWatches.addAll(watched);, ;", "hasLostTransaction |= wasInTransaction;, ;",
        "!actual.user().equals(wanted.user()), false", "!SERVER_WIDE.contains(name), false"})
    void theGuardMissesALoss(String right, String wrong) {
        PlantedBug.in(SessionGuard.class).replace(right, wrong)
                .assertCaughtBy(ReplReconnectProperties.class, "aCommandRunsAsOnAnUnbrokenConnectionOrIsNotSent");
    }

    @Test
    void onlyOneConfirmationIsRead() {
        PlantedBug.in(Subscriptions.class).replace("? request.size() - 1", "? 1")
                .assertCaughtBy(ReplProperties.class, PROPERTY);
    }

    @Test
    void aSubscriptionInsideATransactionIsMissed() {
        PlantedBug.in(ReplConnection.class).replace("subscriptions.update(result);", "")
                .assertCaughtBy(ReplProperties.class, PROPERTY);
    }
}
