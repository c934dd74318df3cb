package readis.server.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.command.Directive;
import readis.server.client.OutputBufferLimits.Limit;

/// The setting `client-output-buffer-limit`.
class OutputBufferLimitsTest {

    private final Directive<OutputBufferLimits> setting = OutputBufferLimits.directive();

    @Test
    void usage() {
        assertThat(setting.text()).isEqualTo("normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60");
        setting.set("NORMAL 3kb 2kb 1 replica 6 5 0");
        assertThat(List.of(ClientType.values())).map(setting.value()::of).containsExactly(
                new Limit(3072, 2048, 1), new Limit(3072, 2048, 1), new Limit(6, 5, 0), new Limit(32 << 20, 8 << 20, 60));
        assertThat(setting.lines()).containsExactly(new Directive.Line("client-output-buffer-limit normal 3kb 2kb 1", true),
                new Directive.Line("client-output-buffer-limit replica 6 5 0", true),
                new Directive.Line("client-output-buffer-limit pubsub 32mb 8mb 60", false));
    }

    @ParameterizedTest
    @CsvSource({"normal 1 1, Wrong number", "master 1 1 1, Invalid client class", "pubsub x 1 1, Error in hard",
        "slave 1 x 1, Error in hard", "normal 1 1 x, Error in hard", "normal 1 1 -1, Error in hard",
        "pubsub 1 1 2147483647 normal 1 1 2147483648, Error in hard"})
    void aBadValueChangesNothing(String value, String error) {
        assertThatThrownBy(() -> setting.set(value)).hasMessageStartingWith(error);
        assertThat(setting.isDefault()).isTrue();
    }

    @Test
    void aLimitIsExceededJustAboveItsValueAndZeroIsNoLimit() {
        Limit limit = new Limit(20, 10, 2);
        assertThat(List.of(20, 21)).map(bytes -> limit.isExceeded(bytes, OptionalLong.empty(), 9000))
                .containsExactly(false, true);
        assertThat(List.of(3000, 3001)).map(now -> limit.isExceeded(11, OptionalLong.of(1000), now))
                .containsExactly(false, true);
        assertThat(List.of(10, 11)).map(limit::isAboveSoft).containsExactly(false, true);
        assertThat(List.of(19, 21)).map(limit::atLeast).containsExactly(limit, new Limit(21, 10, 2));
        assertThat(Limit.NONE.atLeast(1).isExceeded(Long.MAX_VALUE, OptionalLong.empty(), 0)).isFalse();
        assertThat(Limit.NONE.isAboveSoft(Long.MAX_VALUE)).isFalse();
    }
}
