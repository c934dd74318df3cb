package readis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.protocol.Bytes;

/// Task 1: the automaton in isolation, with fixed tables.
@Task(1)
class StepTest {

    /// `a*bc`: element 0 accepts `a`, element 1 `b`, element 2 `c`; state 1 has a self-loop.
    private final ChannelPattern pattern = abc(0b10);

    private static ChannelPattern abc(long stars) {
        long[] accepting = new long[256];
        accepting['a'] = 0b001;
        accepting['b'] = 0b010;
        accepting['c'] = 0b100;
        return new ChannelPattern(accepting, stars, 3);
    }

    @Test
    void aLetterThatIsAcceptedLeadsToTheNextState() {
        assertThat(pattern.step(0b0001, (byte) 'a')).as("state 0 and an a").isEqualTo(0b0010);
        assertThat(pattern.step(0b0100, (byte) 'c')).as("state 2 and a c").isEqualTo(0b1000);
    }

    @Test
    void aLetterThatIsNotAcceptedLeadsNowhere() {
        assertThat(pattern.step(0b0001, (byte) 'b')).isZero();
        assertThat(pattern.step(0b1000, (byte) 'a')).as("the last state, and one more byte").isZero();
    }

    @Test
    void aStateWithAStarStaysAndGoesOnAsWell() {
        assertThat(pattern.step(0b0010, (byte) 'x')).as("state 1 and an x").isEqualTo(0b0010);
        assertThat(pattern.step(0b0010, (byte) 'b')).as("state 1 and a b").isEqualTo(0b0110);
    }

    @Test
    void allStatesGoOnAtTheSameTime() {
        assertThat(pattern.step(0b0110, (byte) 'b')).as("states 1 and 2 and a b").isEqualTo(0b0110);
        assertThat(pattern.step(0b0110, (byte) 'c')).as("states 1 and 2 and a c").isEqualTo(0b1010);
    }

    @Test
    void onlyTheLastStateIsFinal() {
        assertThat(pattern.isFinal(0b1000)).isTrue();
        assertThat(pattern.isFinal(0b1010)).isTrue();
        assertThat(pattern.isFinal(0b0110)).isFalse();
        assertThat(pattern.isFinal(0)).isFalse();
    }

    @Test
    void aWholeName() {
        assertThat(pattern.matches(Bytes.of("abc"))).isTrue();
        assertThat(pattern.matches(Bytes.of("abbcbbc"))).isTrue();
        assertThat(pattern.matches(Bytes.of("abcb"))).isFalse();
        assertThat(pattern.matches(Bytes.EMPTY)).isFalse();
    }

    @Test
    void thereIsRoomFor63Elements() {
        long[] accepting = new long[256];
        LongStream.range(0, 63).forEach(element -> accepting['x'] |= 1L << element);
        ChannelPattern full = new ChannelPattern(accepting, 0, 63);
        assertThat(full.matches(Bytes.of("x".repeat(63)))).isTrue();
        assertThat(full.matches(Bytes.of("x".repeat(62)))).isFalse();
        assertThat(full.matches(Bytes.of("x".repeat(64)))).isFalse();
    }

    @Test
    void aByteIsAnyOf256() {
        long[] accepting = new long[256];
        accepting[0xe9] = 1;
        ChannelPattern pattern = new ChannelPattern(accepting, 0, 1);
        assertThat(pattern.matches(Bytes.ofLatin1("\u00e9"))).isTrue();
        assertThat(pattern.matches(Bytes.ofLatin1("\u0069"))).isFalse();
    }
}
