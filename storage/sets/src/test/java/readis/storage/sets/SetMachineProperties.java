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
import readis.storage.Interruptions;
import readis.storage.SetSteps;
import readis.storage.Step;
import readis.storage.StepArbitraries;

/// Sets and a stupid model of them hear the same conversation, whatever encodings the settings lead to.
class SetMachineProperties {

    private static final Interruptions INTERRUPTIONS = new Interruptions(SetSteps.settings(), List.of(
            "SADD string x", "SMOVE string a x", "SUNIONSTORE a b string", "SINTERSTORE a b string",
            "SDIFFSTORE a b string", "SPOP a -1", "SPOP a 1 1", "SINTERCARD 1 a LIMIT -1", "SINTERCARD 2 a"));

    /// A conversation under some settings.
    private record Talk(List<String> settings, List<Step> steps) {
    }

    @Property
    @Law("STO-31")
    void theEncodingNeverShows(@ForAll("talks") Talk talk) {
        Conversation subject = Interruptions.start(talk.settings());
        SetModel model = new SetModel();
        for (Step step : talk.steps()) {
            if (!INTERRUPTIONS.handle(step, subject)) {
                model.checkAnswer(step, subject.take(step).orElseThrow());
            }
        }
        for (String key : StepArbitraries.KEYS) {
            model.checkAnswer(Step.of("SMEMBERS " + key), subject.ask("SMEMBERS " + key));
        }
    }

    @Property(tries = 500)
    @Law("STO-9")
    void everyChangeIsAnnounced(@ForAll("talks") Talk talk) {
        Conversation subject = Interruptions.start(talk.settings());
        SetModel model = new SetModel();
        for (Step step : talk.steps()) {
            if (!INTERRUPTIONS.handle(step, subject)) {
                model.checkAnswer(step, subject.take(step).orElseThrow());
                assertThat(subject.heardEvents()).as("events of %s", step).isEqualTo(model.events());
            }
        }
    }

    @Provide
    Arbitrary<Talk> talks() {
        Arbitrary<Step> steps = INTERRUPTIONS.among(SetSteps.steps());
        return Combinators.combine(SetSteps.settings(), StepArbitraries.conversations(steps)).as(Talk::new);
    }
}
