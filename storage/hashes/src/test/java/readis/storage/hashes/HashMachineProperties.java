package readis.storage.hashes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.storage.Conversation;
import readis.storage.HashSteps;
import readis.storage.Interruptions;
import readis.storage.Step;
import readis.storage.StepArbitraries;

/// Hashes and a stupid model of them hear the same conversation, whatever encodings the settings lead to.
class HashMachineProperties {

    private static final Interruptions INTERRUPTIONS = new Interruptions(HashSteps.settings(), List.of(
            "HSET string f x", "HSET a f x g", "HMSET a f x g", "HINCRBY a f x", "HINCRBYFLOAT a f inf",
            "HINCRBYFLOAT a f x", "HRANDFIELD a 1 WITHSCORES"));

    /// A conversation under some settings.
    private record Talk(List<String> settings, List<Step> steps) {
    }

    @Property
    @Law("STO-34")
    void theEncodingNeverShows(@ForAll("talks") Talk talk) {
        Conversation subject = Interruptions.start(talk.settings());
        HashModel model = new HashModel();
        for (Step step : talk.steps()) {
            if (!INTERRUPTIONS.handle(step, subject)) {
                model.checkAnswer(step, subject.take(step).orElseThrow());
            }
        }
        for (String key : StepArbitraries.KEYS) {
            model.checkAnswer(Step.of("HGETALL " + key), subject.ask("HGETALL " + key));
        }
    }

    @Property(tries = 500)
    @Law("STO-9")
    void everyChangeIsAnnounced(@ForAll("talks") Talk talk) {
        Conversation subject = Interruptions.start(talk.settings());
        HashModel model = new HashModel();
        for (Step step : talk.steps()) {
            if (!INTERRUPTIONS.handle(step, subject)) {
                model.checkAnswer(step, subject.take(step).orElseThrow());
                assertThat(subject.heardEvents()).as("events of %s", step).isEqualTo(model.events());
            }
        }
    }

    @Provide
    Arbitrary<Talk> talks() {
        Arbitrary<Step> steps = INTERRUPTIONS.among(HashSteps.steps());
        return Combinators.combine(HashSteps.settings(), StepArbitraries.conversations(steps)).as(Talk::new);
    }
}
