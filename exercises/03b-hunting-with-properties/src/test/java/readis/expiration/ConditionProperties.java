package readis.expiration;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.protocol.Reply;
import readis.storage.Conversation;

/// Your properties of PEXPIRE and related commands, for any initial state, time and condition.
///
/// Fill in the first property, then add more properties and generators as you need them.
class ConditionProperties {

    private static final int TRIES = 300;
    private static final Reply REFUSED = Reply.integer(0);
    private static final Reply GRANTED = Reply.integer(1);

    /// Setup commands, separated by `;`.
    @Provide
    static Arbitrary<String> lives() {
        return Arbitraries.of("EXISTS a", "SET a", "SET a;PEXPIRE a 1000", "SET a;PEXPIRE a 2000");
    }

    /// Milliseconds from now.
    @Provide
    static Arbitrary<Integer> times() {
        return Arbitraries.of(-1, 1, 1000, 1001, 2000, 3000);
    }

    /// The condition after the time, including a leading space.
    @Provide
    static Arbitrary<String> conditions() {
        return Arbitraries.of("", " NX", " XX", " GT", " LT", " XX GT", " XX LT");
    }

    /// Returns a new session that has run the setup commands in `life`.
    private static Conversation begun(String life) {
        Conversation talk = Stage.conversation();
        for (String line : life.split(";")) {
            talk.ask(line);
        }
        return talk;
    }

    /// A reply of 0 leaves the key and its deadline unchanged.
    @Property(tries = TRIES)
    void aRefusalChangesNothing(@ForAll("lives") String life, @ForAll("times") int time,
            @ForAll("conditions") String condition) {
        throw new UnsupportedOperationException("03b task 1: A refusal changes nothing");
    }
}
