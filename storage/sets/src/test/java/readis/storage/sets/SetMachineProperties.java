package readis.storage.sets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.storage.Conversation;
import readis.storage.Rooms;
import readis.storage.SetSteps;
import readis.storage.Step;
import readis.storage.StepArbitraries;

/// Sets and a stupid model of them hear the same conversation, whatever encodings the settings lead to.
class SetMachineProperties {

    /// A conversation under some settings.
    private record Talk(List<String> settings, List<Step> steps) {
    }

    @Property
    @Law("STO-31")
    void theEncodingNeverShows(@ForAll("talks") Talk talk) {
        answersAsTheModel(talk, Rooms.storageWith(talk.settings()));
    }

    @Property(tries = 500)
    @Law("STO-9")
    void everyChangeIsAnnounced(@ForAll("talks") Talk talk) {
        announcesAsTheModel(talk, Rooms.storageWith(talk.settings()));
    }

    static void answersAsTheModel(Talk talk, Rooms rooms) {
        Conversation subject = new Conversation(rooms);
        SetModel model = new SetModel();
        for (Step step : talk.steps()) {
            model.checkAnswer(step, subject.take(step).orElseThrow());
        }
    }

    static void announcesAsTheModel(Talk talk, Rooms rooms) {
        Conversation subject = new Conversation(rooms);
        SetModel model = new SetModel();
        for (Step step : talk.steps()) {
            model.checkAnswer(step, subject.take(step).orElseThrow());
            assertThat(subject.heardEvents()).as("events of %s", step).isEqualTo(model.events());
        }
    }

    @Provide
    Arbitrary<Talk> talks() {
        return allTalks();
    }

    private static Arbitrary<Talk> allTalks() {
        return Combinators.combine(SetSteps.settings(), StepArbitraries.conversations(SetSteps.steps())).as(Talk::new);
    }
}
