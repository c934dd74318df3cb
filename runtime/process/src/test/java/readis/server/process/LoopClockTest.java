package readis.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class LoopClockTest {

    private Instant now = Instant.EPOCH;

    @Test
    void interruptingASlowScriptAdvancesTimeButNotExpiry() {
        LoopClock clock = new LoopClock(() -> now);
        clock.holdInstant();
        now = now.plusSeconds(6);
        assertThat(clock.reported()).isEqualTo(Instant.EPOCH);

        clock.hold(true);
        clock.refresh();
        clock.hold(false);
        assertThat(clock.reported()).isEqualTo(now);
        assertThat(clock.millis()).isZero();
    }
}
