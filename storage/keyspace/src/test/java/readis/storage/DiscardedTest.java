package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DiscardedTest {

    @Test
    void usage() {
        Discarded<Integer> discarded = new Discarded<>();
        for (int weight = 1; weight <= 100; weight++) {
            discarded.add(weight, Integer::longValue);
        }
        assertThat(discarded.settle(Integer::longValue)).isEqualTo(5050);
        assertThat(discarded.settle(Integer::longValue)).isZero();
    }
}
