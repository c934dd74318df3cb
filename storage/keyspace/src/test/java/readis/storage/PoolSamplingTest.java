package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.seed.Seed;

/// What the count of SRANDMEMBER, HRANDFIELD and ZRANDMEMBER means. [PoolProperties] checks that the choice is fair.
class PoolSamplingTest {

    private record Numbers(int size, boolean isFlat) implements Pool<Integer> {

        @Override
        public Integer random(RandomGenerator random) {
            return random.nextInt(size);
        }

        @Override
        public void forEach(Consumer<? super Integer> visitor) {
            IntStream.range(0, size).forEach(visitor::accept);
        }
    }

    @Test
    void aPositiveCountGivesDistinctMembersAndANegativeOneExactlyThatMany() {
        for (Numbers pool : List.of(new Numbers(9, false), new Numbers(9, true))) {
            for (int count = 0; count <= 10; count++) {
                assertThat(pool.some(count, Seed.random())).doesNotHaveDuplicates().hasSize(Math.min(count, 9));
                assertThat(pool.some(-count, Seed.random())).hasSize(count);
            }
        }
    }

    @Test
    void aCountThatCannotBeServedIsRefused() {
        assertThat(Pool.count(Bytes.of(-Long.MAX_VALUE))).isEqualTo(-Long.MAX_VALUE);
        assertThatThrownBy(() -> Pool.count(Bytes.of(Long.MIN_VALUE))).hasMessageContaining("value must between");
        assertThatThrownBy(() -> Pool.count(Bytes.of("x"))).hasMessageContaining("not an integer");
        assertThatThrownBy(() -> new Numbers(1, true).some(-Pool.MOST_DRAWS - 1, Seed.random()))
                .hasMessage("ERR value is out of range");
    }
}
