package readis.storage.hashes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.storage.Conversation;
import readis.storage.FieldSteps;
import readis.storage.HashSteps;
import readis.storage.Interruptions;
import readis.storage.Step;
import readis.storage.StepArbitraries;

/// Hashes whose fields die, and a stupid model of them, hear the same conversation, whatever encodings the settings lead to.
class MortalHashMachineProperties {

    private static final Interruptions INTERRUPTIONS = new Interruptions(HashSteps.settings(), List.of(
            "HSETEX a PX 5 FIELDS 2 f x", "HSETEX a PX -1 FIELDS 1 f x", "HSETEX a FNX FXX FIELDS 1 f x",
            "HSETEX a PX 5 KEEPTTL FIELDS 1 f x", "HGETEX a PX -1 FIELDS 1 f", "HGETEX a PX 5 PERSIST FIELDS 1 f",
            "HGETDEL a FIELDS 2 f"));

    /// A conversation under some settings.
    private record Talk(List<String> settings, List<Step> steps) {
    }

    @Property
    @Law("STO-37")
    @StatisticsReport(onFailureOnly = true)
    void theEncodingNeverShows(@ForAll("talks") Talk talk) {
        Conversation subject = Interruptions.start(talk.settings());
        HashModel model = new HashModel();
        for (Step step : talk.steps()) {
            if (!INTERRUPTIONS.handle(step, subject)) {
                model.check(step, subject.take(step));
            }
        }
        Statistics.label("a field died").collect(model.metTheDead());
        Statistics.label("a field died").coverage(died -> died.check(true).percentage(share -> share >= 10));
    }

    /// As long as nobody dies: who is buried depends on who is touched.
    @Property(tries = 500)
    @Law("STO-9")
    void everyChangeIsAnnounced(@ForAll("talks") Talk talk) {
        Conversation subject = Interruptions.start(talk.settings());
        HashModel model = new HashModel();
        for (Step step : talk.steps()) {
            if (step instanceof Step.Ask && !step.toString().matches("(RENAME|COPY) .*")
                    && !INTERRUPTIONS.handle(step, subject)) {
                model.check(step, subject.take(step));
                assertThat(subject.heardEvents()).as("events of %s", step).isEqualTo(model.events());
            }
        }
    }

    @Provide
    Arbitrary<Talk> talks() {
        Arbitrary<Step> steps = INTERRUPTIONS.among(FieldSteps.steps());
        return Combinators.combine(HashSteps.settings(), StepArbitraries.conversations(steps)).as(Talk::new);
    }
}
