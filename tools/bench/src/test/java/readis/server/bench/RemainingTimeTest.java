package readis.server.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RemainingTimeTest {

    private final AtomicLong nanoTime = new AtomicLong(5);
    private final RemainingTime rest = new RemainingTime(61, nanoTime::get);

    @Test
    void usage() {
        assertThat(rest).hasToString("61 rounds; a time estimate follows the first round");
        round(6);
        assertThat(rest).hasToString("about 6 min left");
        for (int i = 0; i < 59; i++) {
            round(4);
        }
        assertThat(rest).hasToString("about 4 s left");
    }

    private void round(int seconds) {
        nanoTime.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
        rest.finishRound();
    }
}
