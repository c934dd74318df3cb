package readis.server.network;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by the property of its law.
@Tag("ci")
class ConnectionPlantedBugsTest {

    @Test
    @Rejects("SRV-1")
    void newInputOvertakesBufferedInput() {
        PlantedBug.in(RequestPipeline.class).replace(".put(unread).put(input)", ".put(input).put(unread)")
                .assertCaughtBy(PipeliningProperties.class, "everyRequestGetsOneReplyInOrder");
    }

    @Test
    @Rejects("SRV-7")
    void aHalfClosedClientLosesItsReplies() {
        PlantedBug.in(Connection.class).replace("return !wasClosing && !pipeline.output().isEmpty();", "return false;")
                .assertCaughtBy(ConnectionEndProperties.class, "theEndOfAConnectionAffectsOnlyItsLaterRequests");
    }

    @Test
    @Rejects("SRV-7")
    void aMalformedRequestLeavesTheConnectionOpen() {
        PlantedBug.in(RequestPipeline.class).replace("session.closeAfterReply();", "return;")
                .assertCaughtBy(ConnectionEndProperties.class, "theEndOfAConnectionAffectsOnlyItsLaterRequests");
    }

    @Test
    @Rejects("SRV-9")
    void theSoftLimitsTimerRestartsWithEveryReply() {
        PlantedBug.in(RequestPipeline.class).replace("else if (aboveSoftSince.isEmpty())", "else")
                .assertCaughtBy(OutputLimitProperties.class, "aSlowReaderIsClosedExactlyAtItsLimits");
    }

    @Test
    @Rejects("SRV-9")
    void outputAboveTheLimitIsSent() {
        PlantedBug.in(Connection.class).replace("!output.isEmpty() && !pipeline.isOverLimit()", "!output.isEmpty()")
                .assertCaughtBy(OutputLimitProperties.class, "theReplyThatExceedsTheLimitEndsThePipeline");
    }

    @Test
    @Rejects("SRV-10")
    void shutdownEndsTheStreamBeforeTheLastReply() {
        PlantedBug.in(Connection.class).replace("if (drained) {", "if (true) {")
                .assertCaughtBy(BackPressureProperties.class, "atShutdownAReaderGetsEveryComputedReply");
    }

    @Test
    @Rejects("SRV-12")
    void theOldPortStaysOpen() {
        PlantedBug.in(ClientPort.class).replace("open(); old.close();", "open();")
                .assertCaughtBy(ListeningSocketsProperties.class, "theServerListensWhereItsSettingsSay");
    }

    @Test
    @Rejects("SRV-38")
    void aMessageOvertakesTheReply() {
        PlantedBug.in(RequestPipeline.class).replace("if (client.state().runsCommand())", "if (false)")
                .assertCaughtBy(PushOrderProperties.class, "aMessageThatAClientCausesFollowsItsReply");
    }

    @Test
    @Rejects("SRV-39")
    void aBlockedClientIsReadWithoutLimit() {
        PlantedBug.in(RequestPipeline.class).replace("unread.remaining() < KEPT_WHILE_WAITING", "true")
                .assertCaughtBy(BackPressureProperties.class, "aWaitingClientIsReadOnlyALittle");
    }

    @Test
    @Rejects("SRV-39")
    void aTurnNeverEnds() {
        PlantedBug.in(RequestPipeline.class).replace("&& answered < TURN", "")
                .assertCaughtBy(BackPressureProperties.class, "aTurnEndsAfterAMegabyteOfReplies");
    }

    @Test
    @Rejects("SRV-40")
    void oneClientTooManyIsAdmitted() {
        PlantedBug.in(ClientLimits.class).replace("clients.count() >=", "clients.count() >")
                .assertCaughtBy(ClientLimitsProperties.class, "aClientIsAdmittedUnlessTheServerIsFullOrProtected");
    }

    @Test
    @Rejects("SRV-41")
    void aTransactionGrowsWithoutBound() {
        PlantedBug.in(ClientLimits.class).replace(".value() - queuedBytes(session)", ".value()")
                .assertCaughtBy(ClientLimitsProperties.class, "aRequestAndTheQueuedOnesShareTheQueryBufferLimit");
    }
}
