package mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MutationSampleTest {

    private static List<String> sample(double percent, long seed) {
        return IntStream.range(0, 10_000).mapToObj(index -> "Dict.put, instruction " + index)
                .filter(position -> MutationSample.isDrawn(position, percent, seed)).toList();
    }

    @Test
    void aSampleHasAboutTheRequestedShare() {
        assertThat(sample(5, 1)).hasSizeBetween(400, 600);
        assertThat(sample(100, 1)).hasSize(10_000);
    }

    @Test
    void theSeedSelectsTheSample() {
        assertThat(sample(5, 1)).isEqualTo(sample(5, 1)).isNotEqualTo(sample(5, 2));
    }
}
