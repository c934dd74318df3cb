package readis.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static readis.build.Await.await;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class AwaitTest {

    @Test
    void usage() {
        AtomicInteger polls = new AtomicInteger();
        await(() -> polls.incrementAndGet() == 3);
        assertThat(polls).hasValue(3);
    }

    @Test
    void aTimeoutNamesTheConditionAfterFewPolls() {
        AtomicInteger polls = new AtomicInteger();
        assertThatThrownBy(() -> await(Duration.ofMillis(30), () -> "the link is up", () -> polls.incrementAndGet() < 0))
                .hasMessage("timed out after 30 ms waiting until the link is up");
        assertThat(polls).hasValueLessThan(50);
    }

    @Test
    void onlyTheNamedFailureIsRetried() {
        AtomicInteger divisor = new AtomicInteger();
        assertThat(Await.retry(ArithmeticException.class, () -> 7 / divisor.getAndIncrement())).isEqualTo(7);
        assertThatThrownBy(() -> Await.retry(ArithmeticException.class, () -> Integer.valueOf("x")))
                .isInstanceOf(NumberFormatException.class);
    }

    @Test
    void anInterruptEndsTheWait() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> await(() -> false)).hasMessageStartingWith("interrupted");
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void anExceptionEndsTheWait() {
        IOException failure = new IOException("no such file");
        assertThatThrownBy(() -> await(() -> {
            throw failure;
        })).hasCause(failure);
    }
}
