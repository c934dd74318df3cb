package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import readis.laws.Law;
import readis.protocol.Reply;

/// Whoever listens hears of every change, by its right name, in the right order, and of nothing else.
class EventProperties {

    @Property(tries = 500)
    @Law("STO-9")
    void everyChangeIsAnnounced(@ForAll("conversations") List<Step> conversation) {
        announces(conversation, Rooms.STORAGE);
    }

    static void announces(List<Step> conversation, Rooms rooms) {
        Conversation talk = new Conversation(rooms);
        for (Step step : conversation) {
            Map<String, Conversation.Held> before = talk.contents();
            Set<String> present = talk.living(before).keySet();
            Optional<Reply> reply = talk.take(step);
            assertThat(talk.heardEvents()).as("events of %s", step).isEqualTo(reply.isEmpty() ? List.of()
                    : ExpectedEvents.of(step, before, present, talk.clock().millis(), reply.get()));
        }
    }

    @Provide
    Arbitrary<List<Step>> conversations() {
        return StepArbitraries.conversations(Arbitraries.frequencyOf(
                Tuple.of(6, StepArbitraries.steps()), Tuple.of(1, StringSteps.getexes())));
    }
}
