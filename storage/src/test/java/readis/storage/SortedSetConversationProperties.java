package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Reply;

/// The laws of all commands, for conversations that are mostly about sorted sets.
class SortedSetConversationProperties {

    @Property(tries = 500)
    @Law("STO-7")
    void replayLeadsToTheSameSortedSets(@ForAll("conversations") List<Step> conversation) {
        ReplayLaw.replaysAlike(conversation, Rooms.STORAGE);
    }

    @Property(tries = 500)
    @Law("STO-8")
    void errorsChangeNoSortedSet(@ForAll("conversations") List<Step> conversation) {
        RefusalProperties.errorsChangeNothing(conversation, Rooms.STORAGE);
    }

    @Property(tries = 500)
    @Law("STO-9")
    void everyChangeOfASortedSetIsAnnounced(@ForAll("onlySortedSets") List<Step> conversation) {
        announces(conversation, Rooms.STORAGE);
    }

    static void announces(List<Step> conversation, Rooms rooms) {
        Conversation talk = new Conversation(rooms);
        for (Step step : conversation) {
            Map<String, Conversation.Held> before = talk.contents();
            boolean refused = talk.take(step).orElseThrow() instanceof Reply.Error;
            var expected = new ExpectedSortedSetEvents(step.toString().split(" "), before, talk.contents());
            assertThat(talk.heardEvents()).as("events of %s", step).isEqualTo(refused ? List.of() : expected.events());
        }
    }

    @Provide
    Arbitrary<List<Step>> conversations() {
        return StepArbitraries.conversations(SortedSetSteps.stepsAmongOthers());
    }

    @Provide
    Arbitrary<List<Step>> onlySortedSets() {
        return StepArbitraries.conversations(SortedSetSteps.steps());
    }
}
