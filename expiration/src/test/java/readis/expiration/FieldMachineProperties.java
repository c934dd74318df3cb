package readis.expiration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Supplier;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.storage.Conversation;
import readis.storage.HashSteps;
import readis.storage.Rooms;
import readis.storage.Step;
import readis.storage.StepArbitraries;

/// Hashes whose fields die and a stupid model of them hear the same conversation, in which time passes, and must answer
/// alike, whatever encodings the settings lead to.
class FieldMachineProperties {

    /// A conversation under some settings.
    private record Talk(List<String> settings, List<Step> steps) {
        Rooms rooms() {
            return Rooms.storageWith(settings).and(Mortality.EXPIRATION);
        }
    }

    @Property
    @Law("EXP-20")
    @StatisticsReport(onFailureOnly = true)
    void answersAsItsModelDoes(@ForAll("talks") Talk talk) {
        boolean metTheDead = answersAsTheModel(talk, () -> Mortality.conversation(talk.rooms()));
        Statistics.label("a field died").collect(metTheDead);
        Statistics.label("a field died").coverage(died -> died.check(true).percentage(share -> share >= 10));
    }

    /// As long as nobody dies: who is buried depends on who is touched.
    @Property(tries = 500)
    @Law("STO-9")
    void everyChangeIsAnnounced(@ForAll("talks") Talk talk) {
        announcesAsTheModel(talk, talk.rooms());
    }

    private static void announcesAsTheModel(Talk talk, Rooms rooms) {
        Conversation subject = Mortality.conversation(rooms);
        MortalFieldsModel model = new MortalFieldsModel();
        for (Step step : talk.steps()) {
            if (step instanceof Step.Ask && !step.toString().matches("(RENAME|COPY) .*")) {
                model.check(step, subject.take(step));
                assertThat(subject.heardEvents()).as("events of %s", step).isEqualTo(model.events());
            }
        }
    }

    /// Says whether a field has died.
    private static boolean answersAsTheModel(Talk talk, Supplier<Conversation> subjects) {
        Conversation subject = subjects.get();
        MortalFieldsModel model = new MortalFieldsModel();
        talk.steps().forEach(step -> model.check(step, subject.take(step)));
        return model.metTheDead();
    }

    @Provide
    Arbitrary<Talk> talks() {
        Arbitrary<Step> steps = Arbitraries.frequencyOf(
                Tuple.of(6, Mortality.fieldSteps()), Tuple.of(1, shortLivedFields()), Tuple.of(1, StepArbitraries.passes()));
        return Combinators.combine(HashSteps.settings(), StepArbitraries.conversations(steps)).as(Talk::new);
    }

    /// Without these, few fields expire: most commands that set a TTL miss their field, or fail their condition.
    private static Arbitrary<Step> shortLivedFields() {
        return Combinators.combine(StepArbitraries.keys(), StepArbitraries.lifetimes(), HashSteps.names())
                .as("HSETEX %s PX %s FIELDS 1 %s x"::formatted).map(Step::of);
    }
}
