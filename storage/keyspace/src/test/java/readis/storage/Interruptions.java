package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Tuple;
import readis.protocol.Reply;

/// Steps that must leave the data as it is: a command that is refused, or a change of settings. A state machine mixes
/// them into its steps and hides them from its model. If one leaves a trace, a later step differs from the model.
///
/// @param settings generates names and values in turn, for CONFIG SET
/// @param mistakes commands that are refused in every state; the key `string` holds a string
public record Interruptions(Arbitrary<List<String>> settings, List<String> mistakes) {

    /// A client of a keyspace that has CONFIG SET, the key `string` and these initial settings.
    public static Conversation start(List<String> initialSettings) {
        Conversation client = new Conversation(Rooms.configurable(initialSettings));
        client.ask("SET string x");
        client.heardEvents();
        return client;
    }

    public static Arbitrary<Step> changesOf(Arbitrary<List<String>> settings) {
        return settings.map(words -> Step.of("CONFIG SET " + String.join(" ", words)));
    }

    public Arbitrary<Step> steps() {
        return Arbitraries.oneOf(Arbitraries.of(mistakes).map(Step::of), changesOf(settings));
    }

    /// One step in eight is an interruption.
    public Arbitrary<Step> among(Arbitrary<Step> others) {
        return Arbitraries.frequencyOf(Tuple.of(7, others), Tuple.of(1, steps()));
    }

    /// Takes the step and checks its reply if it is an interruption. Returns false for any other step.
    public boolean handle(Step step, Conversation client) {
        String line = step.toString();
        boolean isMistake = mistakes.contains(line);
        if (!isMistake && !line.startsWith("CONFIG SET")) {
            return false;
        }
        assertThat(client.ask(line)).as(line).isInstanceOf(isMistake ? Reply.Error.class : Reply.Simple.class);
        return true;
    }
}
