package readis.scripting;

import static java.nio.ByteOrder.BIG_ENDIAN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ByteSinkTest {

    @ParameterizedTest
    @ValueSource(ints = {0, 29, 30, 31, 32, 33, 100_000})
    void growsUpToItsLimitAndNoFurther(int length) {
        String text = "x".repeat(length);
        ByteSink sink = new ByteSink(length + 3).add(text).add('a').add('b' << 8 | 'c', 2, BIG_ENDIAN);

        assertThat(sink.content().toLatin1()).isEqualTo(text + "abc");
        assertThatThrownBy(() -> sink.add('d')).isInstanceOf(LuaError.class);
    }
}
