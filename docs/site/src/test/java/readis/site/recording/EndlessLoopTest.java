package readis.site.recording;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.Test;

class EndlessLoopTest {

    private static final Duration USED_UP = Duration.ofSeconds(-1);

    private final Phaser meeting = new Phaser(2);

    @Test
    void usage() throws InterruptedException {
        Thread thread = Thread.ofPlatform().daemon().start(this::stay);
        meeting.arriveAndAwaitAdvance();
        assertThat(EndlessLoop.await(thread, USED_UP).orElseThrow()).contains("endless loop in EndlessLoopTest.stay (line");
        meeting.arrive();
        assertThat(EndlessLoop.await(thread, Duration.ofMinutes(1))).isEmpty();
    }

    private void stay() {
        meeting.arriveAndAwaitAdvance();
        meeting.arriveAndAwaitAdvance();
    }
}
