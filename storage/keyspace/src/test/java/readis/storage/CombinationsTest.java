package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CombinationsTest {

    @Test
    void usage() {
        assertThat(Combinations.of("SET k v").thenAnyOf("NX", "GET").lines())
                .containsExactly("SET k v", "SET k v GET", "SET k v NX", "SET k v NX GET");
    }

    @Test
    void sequencesComeInEveryOrderAndWithRepetitions() {
        assertThat(Combinations.of("").thenSequencesOf(2, "A", "B").thenOneOf("z").lines())
                .containsExactly("z", "A z", "B z", "A A z", "A B z", "B A z", "B B z");
    }
}
