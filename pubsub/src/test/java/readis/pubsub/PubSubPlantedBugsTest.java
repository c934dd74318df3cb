package readis.pubsub;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by the property of its law.
@Tag("ci")
class PubSubPlantedBugsTest {

    @Test
    @Rejects("PUB-1")
    void aPatternCountsAsOneCopy() {
        PlantedBug.in(PubSub.class).replace("copies += matching.size();", "copies++;")
                .assertCaughtBy(PubSubMachineProperties.class, "aMessageReachesThoseWhoListen");
    }

    @Test
    @Rejects("PUB-1")
    void aShardMessageGoesToThePlainChannel() {
        PlantedBug.in(PubSub.class)
                .replace("return send(Subject.SHARD, channel, message);", "return send(Subject.CHANNEL, channel, message);")
                .assertCaughtBy(PubSubMachineProperties.class, "aMessageReachesThoseWhoListen");
    }

    @Test
    @Rejects("PUB-2")
    void theFirstMessageIsSentAgainLater() {
        PlantedBug.in(PubSub.class).replace("private final Post post;", "private final Post post; private Bytes first;")
                .replace("long copies = send(Subject.CHANNEL, channel, message);", """
                        if (first == null) first = message; else send(Subject.CHANNEL, channel, first);
                        long copies = send(Subject.CHANNEL, channel, message);""")
                .assertCaughtBy(PubSubMachineProperties.class, "messagesComeInTheirOrder");
    }

    @Test
    @Rejects("PUB-3")
    void aResp3SubscriberIsRestricted() {
        PlantedBug.in(PubSub.class).replace("session.version() == RespVersion.RESP3 ||", "")
                .assertCaughtBy(SubscriberModeProperties.class, "whoListensInResp2CanOnlyListen");
    }

    @Test
    @Rejects("PUB-3")
    void unsubscribingNeverEndsSubscriberMode() {
        PlantedBug.in(Subscriptions.class).replace("total -= wasThere ? 1 : 0;", "")
                .assertCaughtBy(SubscriberModeProperties.class, "whoListensInResp2CanOnlyListen");
    }

    @Test
    @Rejects("PUB-4")
    void aChannelOutlivesItsLastSubscriber() {
        PlantedBug.in(Listeners.class).replace("byTopic.remove(topic);", "")
                .assertCaughtBy(SubscriptionProperties.class, "aChannelIsListedAndCountedWhileItHasASubscriber");
    }

    @Test
    @Rejects("PUB-4")
    void aDisconnectedClientKeepsASubscription() {
        PlantedBug.in(PubSub.class)
                .replace(".forEach(topic -> leave(session, subject, topic))",
                        ".stream().skip(1).forEach(topic -> leave(session, subject, topic))")
                .assertCaughtBy(PubSubMachineProperties.class, "nothingIsLeftOfWhoHasGone");
    }

    @Test
    @Rejects("PUB-5")
    void allClassesIncludeNewKeys() {
        PlantedBug.in(KeyspaceNotifications.class).replace("letters + IN_ALL", "letters + SHOWN")
                .assertCaughtBy(KeyEventProperties.class, "theLettersSelectTheEventsOfCommands");
    }

    @Test
    @Rejects("PUB-5")
    void keyeventMessagesDependOnK() {
        PlantedBug.in(KeyspaceNotifications.class).replace("letters.indexOf(BY_EVENT)", "letters.indexOf(BY_KEY)")
                .assertCaughtBy(KeyEventProperties.class, "theLettersSelectTheEventsOfCommands");
    }

    @Test
    @Rejects("PUB-6")
    void aReadIsInvalidatedAtEveryChange() {
        PlantedBug.in(Tracking.class).replace("readers.remove(key)", "readers.get(key)")
                .assertCaughtBy(TrackingProperties.class, "readersHearOfChanges");
    }

    @Test
    @Rejects("PUB-6")
    void optoutIgnoresCachingNo() {
        PlantedBug.in(TrackingState.class).replace("!(has(Option.OPTOUT) && caching)", "true")
                .assertCaughtBy(TrackingOptionsProperties.class, "everyCombinationInEveryState");
    }

    @Test
    @Rejects("PUB-6")
    void noloopOutlastsANewTrackingCommand() {
        PlantedBug.in(TrackingState.class).replace("on = true; options.clear();", "on = true;")
                .assertCaughtBy(TrackingOptionsProperties.class, "everyCombinationInEveryState");
    }

    @Test
    @Rejects("PUB-7")
    void aChangeIsBroadcastInEveryRound() {
        PlantedBug.in(Tracking.class).replace("broadcast.changed().clear();", "")
                .assertCaughtBy(TrackingProperties.class, "changesAreGatheredByPrefix");
    }

    @Test
    @Rejects("PUB-7")
    void everyPrefixMatches() {
        PlantedBug.in(Tracking.class).replace("event.key().startsWith(prefix)", "true")
                .assertCaughtBy(TrackingProperties.class, "changesAreGatheredByPrefix");
    }
}
