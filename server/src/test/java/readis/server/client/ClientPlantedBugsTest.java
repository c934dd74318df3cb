package readis.server.client;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by the property of its law.
@Tag("ci")
class ClientPlantedBugsTest {

    @Test
    @Rejects("SRV-8")
    void pausedClientsResumeInReverse() {
        PlantedBug.in(ClientPause.class).replace("List.copyOf(waiting)", "List.copyOf(waiting.reversed())")
                .assertCaughtBy(PausedRequestProperties.class, "postponedRequestsRunInTheirOrderOfArrival");
    }

    @Test
    @Rejects("SRV-8")
    void aWritePauseLetsPublishAndScriptsPass() {
        PlantedBug.in("TransactionGates").replace("|| transactions.has(session, command, request, MAY_REPLICATE)", "")
                .assertCaughtBy(PausedRequestProperties.class, "aCommandWaitsExactlyIfThePauseCoversIt");
    }

    @Test
    @Rejects("SRV-8")
    void aWritePauseIgnoresQueuedWrites() {
        PlantedBug.in("TransactionGates")
                .replace("check(session, transactions.has(session, command, request,", "check(session, command.has(")
                .assertCaughtBy(PausedRequestProperties.class, "execWaitsForAWritePauseExactlyIfAQueuedCommandWould");
    }

    @Test
    @Rejects("SRV-8")
    void aSecondPauseShortensTheFirst() {
        PlantedBug.in(ClientPause.class).replace("Math.max(end, wantedEnd)", "wantedEnd")
                .assertCaughtBy(ClientPauseMachineProperties.class, "aRequestWaitsExactlyWhileAPauseCoversIt");
    }

    @Test
    @Rejects("SRV-11")
    void keysAreDeletedDuringAPause() {
        PlantedBug.in(ClientPause.class).replace("return !isOn();", "return true;")
                .assertCaughtBy(PausedRequestProperties.class, "aKeyThatExpiresDuringAPauseIsHiddenAndDeletedLater");
    }

    @Test
    @Rejects("SRV-11")
    void noKeyExpiresDuringAPause() {
        PlantedBug.in(ClientPause.class)
                .replace("return policy.isDead(deadline);", "return !isOn() && policy.isDead(deadline);")
                .assertCaughtBy(PausedRequestProperties.class, "aKeyThatExpiresDuringAPauseIsHiddenAndDeletedLater");
    }

    @Test
    @Rejects("SRV-33")
    void onlyTheLastFilterCounts() {
        PlantedBug.in(ClientFilter.class).replace("chosen.and(more)", "more")
                .assertCaughtBy(ClientFilterProperties.class, "killClosesExactlyTheClientsThatMatchAllFilters");
    }

    @Test
    @Rejects("SRV-33")
    void anAddressMatchesByPrefix() {
        PlantedBug.in(ClientFilter.class).replace("address.equals(", "address.startsWith(")
                .assertCaughtBy(ClientFilterProperties.class, "killClosesExactlyTheClientsThatMatchAllFilters");
    }

    @Test
    @Rejects("SRV-34")
    void unblockAnswersAClientThatIsNotBlocked() {
        PlantedBug.in(ClientUnblocker.class)
                .replace(".filter(blocked::forget)", ".filter(session -> blocked.forget(session) || true)")
                .assertCaughtBy(BlockingMachineProperties.class, "aBlockedClientGetsExactlyOneReply");
    }

    @Test
    @Rejects("SRV-34")
    void aDisconnectedClientStaysBlocked() {
        PlantedBug.in(ClientLifecycle.class).replace("unblocker.forget(client.session());", "")
                .assertCaughtBy(BlockingMachineProperties.class, "aBlockedClientGetsExactlyOneReply");
    }

    @Test
    @Rejects("SRV-35")
    void aBlockedClientTimesOut() {
        PlantedBug.in(Clients.class).replace("&& !client.session().isBlocked()", "")
                .assertCaughtBy(ClientLimitProperties.class, "onlyAnIdleNormalClientTimesOut");
    }

    @Test
    @Rejects("SRV-36")
    void theSmallestClientIsEvictedFirst() {
        PlantedBug.in(ClientEviction.class).replace(".reversed()", "")
                .assertCaughtBy(ClientLimitProperties.class, "theLargestClientsAreEvictedUntilTheRestFit");
    }

    @Test
    @Rejects("SRV-37")
    void skipEndsReplyOff() {
        PlantedBug.in(ClientState.class).replace("replyMode != ReplyMode.OFF", "true")
                .assertCaughtBy(ReplyModeProperties.class, "offAndSkipSuppressRepliesButNotPubSubMessages");
    }
}
