package readis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.RespVersion;

/// Laws PUB-1, PUB-2 and PUB-4: whatever three clients subscribe to, leave and publish, each hears what the model says.
class PubSubMachineProperties {

    @Property
    @Law("PUB-1")
    void aMessageReachesThoseWhoListen(@ForAll("conversations") List<Step> steps) {
        boolean hasPushes = hearsWhatTheModelSays(steps);
        Statistics.label("somebody heard").collect(hasPushes);
        Statistics.label("somebody heard").coverage(seen -> seen.check(true).percentage(share -> share > 30));
    }

    @Property
    @Law("PUB-2")
    void messagesComeInTheirOrder(@ForAll("conversations") List<Step> steps) {
        areInOrder(steps);
    }

    /// Each message is a number, one larger than the one before.
    private static void areInOrder(List<Step> steps) {
        Studio studio = new Studio();
        int number = 100;
        for (Step step : steps) {
            String line = step.line().matches("S?PUBLISH .*") ? step.line().replace(" x", " " + ++number) : step.line();
            take(new Step(step.client(), line), studio);
        }
        for (int client = 1; client <= 3; client++) {
            assertThat(studio.heard(client).stream().map(PubSubMachineProperties::message).toList())
                    .as("the messages at client %s, numbered from 101 as they were published", client).isSorted();
        }
    }

    private static String message(Reply push) {
        return push instanceof Reply.Push(List<Reply> items) && items.getLast() instanceof Reply.Bulk(var text)
                ? text.toString() : "";
    }

    @Property
    @Law("PUB-4")
    void nothingIsLeftOfWhoHasGone(@ForAll("conversations") List<Step> steps) {
        leavesNothing(steps);
    }

    private static void leavesNothing(List<Step> steps) {
        Studio studio = new Studio();
        steps.forEach(step -> take(step, studio));
        List.of(1, 2, 3).forEach(studio::leave);
        for (Subject subject : Subject.values()) {
            assertThat(studio.messages().to(subject).topics()).as("%s after %s", subject, steps).isEmpty();
        }
        assertThat(studio.ask(1, "PUBLISH a x")).as("the number of receivers at the end").isEqualTo(Reply.integer(0));
    }

    private static Reply take(Step step, Studio studio) {
        studio.speak(step.client(), RespVersion.RESP3);
        if (step.line().equals(Step.LEAVE)) {
            studio.leave(step.client());
            return Reply.NONE;
        }
        return studio.ask(step.client(), step.line());
    }

    /// Whether anybody heard anything. The order in which one message goes to several patterns of one client is not
    /// promised, that of two messages is.
    private static boolean hearsWhatTheModelSays(List<Step> steps) {
        Studio studio = new Studio();
        RadioModel model = new RadioModel();
        boolean anything = false;
        for (Step step : steps) {
            Reply reply = take(step, studio);
            if (step.line().equals(Step.LEAVE)) {
                model.leave(step.client());
            } else {
                assertThat(reply).as("the reply to %s", step).withRepresentation(Transcript.REPLIES)
                        .isEqualTo(model.ask(step.client(), step.line()));
            }
            for (int client = 1; client <= 3; client++) {
                List<Reply> heard = sorted(studio.heard(client));
                assertThat(heard).as("pushes to client %s after %s", client, step).withRepresentation(Transcript.REPLIES)
                        .isEqualTo(sorted(model.heard(client)));
                anything |= !heard.isEmpty();
            }
        }
        return anything;
    }

    private static List<Reply> sorted(List<Reply> replies) {
        return replies.stream().sorted(Comparator.comparing(Reply::toString)).toList();
    }

    @Provide
    static Arbitrary<List<Step>> conversations() {
        return Step.conversations();
    }
}
