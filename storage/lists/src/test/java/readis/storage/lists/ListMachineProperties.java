package readis.storage.lists;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.state.ActionChain;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.storage.Conversation;
import readis.storage.Interruptions;
import readis.storage.ListModel;
import readis.storage.ListSteps;
import readis.storage.Step;
import readis.storage.StepArbitraries;

/// The commands on lists and a map of [java.util.ArrayList]s hear the same conversation: they answer alike, and others hear
/// of the same events.
class ListMachineProperties {

    private static final String LIMIT = "list-max-listpack-size";
    private static final Interruptions INTERRUPTIONS = new Interruptions(
            Arbitraries.of("1", "2", "3", "-1").map(limit -> List.of(LIMIT, limit)),
            List.of("LMPUSH 2 a string x", "LMPUSH 2 a b", "LMPUSH 0 a x", "LMPOP 2 string a LEFT", "LMPOP 1 a LEFT COUNT 0",
                    "LMOVE a b LEFT UP", "BLPOP a -1", "LPOP a -1", "LINSERT a BESIDE x y", "LTRIM a 1 x",
                    "LPOS a x RANK 0", "LPOS a x COUNT -1", "LPOS a x MAXLEN -1"));

    /// A conversation and its model. At first, each listpack has room for two elements.
    private static final class Machine {
        private final Conversation talk = Interruptions.start(List.of(LIMIT, "2"));
        private final ListModel model = new ListModel();

        void answer(Step step) {
            if (INTERRUPTIONS.handle(step, talk)) {
                return;
            }
            Optional<Reply> reply = talk.take(step);
            assertThat(reply).as("reply to %s", step).contains(model.take(step));
        }

        void announce(Step step) {
            if (INTERRUPTIONS.handle(step, talk)) {
                return;
            }
            talk.take(step);
            model.take(step);
            assertThat(talk.heardEvents()).as("events of %s", step).isEqualTo(model.events());
        }
    }

    @Property(tries = 500)
    @Law("STO-25")
    void answersAsAMapOfListsDoes(@ForAll("answering") ActionChain<Machine> machine) {
        Machine after = machine.run();
        StepArbitraries.KEYS.forEach(key -> after.answer(Step.of("LRANGE " + key + " 0 -1")));
    }

    @Property(tries = 500)
    @Law("STO-9")
    void everyChangeIsAnnounced(@ForAll("announcing") ActionChain<Machine> machine) {
        machine.run();
    }

    @Provide
    Arbitrary<ActionChain<Machine>> answering() {
        return StepArbitraries.machine(Machine::new, INTERRUPTIONS.among(ListSteps.steps()), Machine::answer);
    }

    @Provide
    Arbitrary<ActionChain<Machine>> announcing() {
        return StepArbitraries.machine(Machine::new, INTERRUPTIONS.among(ListSteps.steps()), Machine::announce);
    }
}
