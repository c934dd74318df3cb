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
        Conversation talk = begun(life);
        Reply before = talk.ask("PEXPIRETIME a");
        if (talk.ask("PEXPIRE a " + time + condition).equals(REFUSED)) {
            assertThat(talk.ask("PEXPIRETIME a")).isEqualTo(before);
        }
    }

    @Property(tries = TRIES)
    void theSameMomentIsNeitherLaterNorEarlier(@ForAll("lives") String life) {
        Conversation talk = begun(life);
        if (talk.ask("PEXPIRETIME a") instanceof Reply.Int(long moment) && moment > 0) {
            assertThat(talk.ask("PEXPIREAT a " + moment + " GT")).isEqualTo(REFUSED);
            assertThat(talk.ask("PEXPIREAT a " + moment + " LT")).isEqualTo(REFUSED);
        }
    }

    @Property(tries = TRIES)
    void withoutADeadlineMeansForEver(@ForAll("times") int time) {
        assertThat(isGranted("SET a", time, " GT")).as("for ever is later than anything").isFalse();
        assertThat(isGranted("SET a", time, " LT")).as("anything is earlier than for ever").isTrue();
    }

    @Property(tries = TRIES)
    void twoConditionsAreBothAsked(@ForAll("lives") String life, @ForAll("times") int time, @ForAll boolean later) {
        String other = later ? " GT" : " LT";
        assertThat(isGranted(life, time, " XX" + other))
                .isEqualTo(isGranted(life, time, " XX") && isGranted(life, time, other));
    }

    @Property(tries = TRIES)
    void whatIsPastNeedsLeaveToo(@ForAll("lives") String life, @ForAll("conditions") String condition) {
        assertThat(isGranted(life, -1, condition)).isEqualTo(isGranted(life, 1, condition));
    }

    @Property(tries = TRIES)
    void secondsCountFromNow(@ForAll("waits") int wait) {
        Conversation talk = begun("SET a");
        talk.pass(wait);
        talk.ask("EXPIRE a 2");
        assertThat(talk.ask("PTTL a")).isEqualTo(Reply.integer(2000));
    }

    @Provide
    static Arbitrary<Integer> waits() {
        return Arbitraries.integers().between(0, 1500);
    }

    private static boolean isGranted(String life, int time, String condition) {
        return begun(life).ask("PEXPIRE a " + time + condition).equals(GRANTED);
    }
}
