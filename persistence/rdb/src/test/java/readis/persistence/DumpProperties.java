package readis.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.storage.Conversation;
import readis.storage.ReplayLaw;
import readis.storage.Step;
import readis.storage.StepArbitraries;

/// RESTORE keeps the laws that all commands keep.
class DumpProperties {

    @Property(tries = 300)
    @Law("STO-7")
    @StatisticsReport(onFailureOnly = true)
    void replayLeadsToTheSameKeyspace(@ForAll("conversations") List<Step> conversation) {
        boolean someoneDied = ReplayLaw.replaysAlike(conversation, Archive.rooms());
        Statistics.label("a key died").collect(someoneDied);
        Statistics.label("a key died").coverage(died -> died.check(true).percentage(share -> share >= 10));
    }

    @Property(tries = 300)
    @Law("STO-8")
    void errorsChangeNothing(@ForAll("conversations") List<Step> conversation) {
        Conversation talk = new Conversation(Archive.rooms());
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
        return StepArbitraries.conversations(Arbitraries.frequencyOf(Tuple.of(3, StepArbitraries.stepsAndMistakes()),
                Tuple.of(4, DumpSteps.steps()), Tuple.of(1, DumpSteps.mistakes()), Tuple.of(3, StepArbitraries.passes())));
    }
}
