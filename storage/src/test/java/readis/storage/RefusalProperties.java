package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import readis.laws.Law;
import readis.protocol.Reply;

/// A command that answers an error might as well not have been sent.
class RefusalProperties {

    @Property(tries = 500)
    @Law("STO-8")
    void errorsChangeNothing(@ForAll("conversations") List<Step> conversation) {
        errorsChangeNothing(conversation, Rooms.STORAGE);
    }

    static void errorsChangeNothing(List<Step> conversation, Rooms rooms) {
        Conversation talk = new Conversation(rooms);
        for (Step step : conversation) {
            Map<String, Conversation.Held> before = talk.contents();
            boolean refused = talk.take(step).orElse(Reply.OK) instanceof Reply.Error;
            List<String> events = talk.heardEvents();
            if (refused) {
                assertThat(talk.living(talk.contents())).as("after %s", step).isEqualTo(talk.living(before));
                assertThat(events).as("events of %s", step).allMatch(event -> event.startsWith("expired "));
            }
        }
    }

    @Provide
    Arbitrary<List<Step>> conversations() {
        return StepArbitraries.conversationsOnTopics(Arbitraries.frequencyOf(
                Tuple.of(9, StepArbitraries.stepsAndMistakes()), Tuple.of(1, StringSteps.getexes())));
    }
}
