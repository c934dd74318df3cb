package readis.storage.bitmaps;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.storage.TestDatabase;

/// A Redis 7.2 replica does not know the operators of Redis 8.2, so it gets their result.
class BitopEffectsTest {

    @ParameterizedTest
    @CsvSource({"BITOP AND a a b, BITOP AND a a b", "BITOP OR a x y, BITOP OR a x y", "BITOP DIFF a a x, SET a 1",
        "BITOP DIFF1 a x b, SET a 3", "BITOP ANDOR a a b, SET a 1", "BITOP ONE a b x, SET a 3", "BITOP ONE a x y, DEL a"})
    void theEffectIsACommandOfRedis72(String command, String effect) {
        assertThat(new TestDatabase().given("MSET a 1 b 3").execute(command).effects()).containsExactly(effect);
    }
}
