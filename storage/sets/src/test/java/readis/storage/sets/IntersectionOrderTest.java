package readis.storage.sets;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import readis.storage.TestDatabase;

/// A small set is listed in a fixed order, so SINTERSTORE builds its result in the same encoding as Redis.
class IntersectionOrderTest {

    @Test
    void aResultWithAStringKeepsTheOrderOfTheSmallestSet() {
        TestDatabase database = new TestDatabase().given("SADD a y 3 1 x", "SADD b 1 3 x z w", "SINTERSTORE c a b");

        assertThat(database.text("SMEMBERS c")).isEqualTo("[3 1 x]");
    }
}
