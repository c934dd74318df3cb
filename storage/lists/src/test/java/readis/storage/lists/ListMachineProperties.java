package readis.storage.lists;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.state.ActionChain;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.storage.Conversation;
import readis.storage.ListModel;
import readis.storage.ListSteps;
import readis.storage.Rooms;
import readis.storage.Step;
import readis.storage.StepArbitraries;

/// The commands on lists and a map of [java.util.ArrayList]s hear the same conversation: they answer alike, and others hear
/// of the same events.
class ListMachineProperties {

    /// A conversation and its model. In each listpack there is room for two elements.
    private static final class Machine {
        private final Conversation talk;
        private final ListModel model = new ListModel();

        Machine(Rooms rooms) {
            talk = new Conversation(rooms);
        }

        void answer(Step step) {
            Optional<Reply> reply = talk.take(step);
            assertThat(reply).as("reply to %s", step).contains(model.take(step));
        }

        void announce(Step step) {
            talk.take(step);
            model.take(step);
            assertThat(talk.heardEvents()).as("events of %s", step).isEqualTo(model.events());
        }
    }

    @Property(tries = 500)
    @Law("STO-25")
    void answersAsAMapOfListsDoes(@ForAll("answering") ActionChain<Machine> machine) {
        machine.run();
    }

    @Property(tries = 500)
    @Law("STO-9")
    void everyChangeIsAnnounced(@ForAll("announcing") ActionChain<Machine> machine) {
        machine.run();
    }

    @Provide
    Arbitrary<ActionChain<Machine>> answering() {
        return answering(ListRows.FEW);
    }

    private static Arbitrary<ActionChain<Machine>> answering(Rooms rooms) {
        return StepArbitraries.machine(() -> new Machine(rooms), ListSteps.steps(), Machine::answer);
    }

    @Provide
    Arbitrary<ActionChain<Machine>> announcing() {
        return announcing(ListRows.FEW);
    }

    private static Arbitrary<ActionChain<Machine>> announcing(Rooms rooms) {
        return StepArbitraries.machine(() -> new Machine(rooms), ListSteps.steps(), Machine::announce);
    }
}
