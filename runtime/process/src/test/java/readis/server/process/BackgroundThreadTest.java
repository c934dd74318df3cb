package readis.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static readis.build.Await.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class BackgroundThreadTest {

    private final BackgroundThread background = new BackgroundThread();
    private final Semaphore wakeUps = new Semaphore(0);
    private final List<Optional<IOException>> results = new ArrayList<>();

    @AfterEach
    void close() {
        background.close();
    }

    @Test
    void usage() throws InterruptedException {
        IOException full = new IOException("full");
        AtomicReference<Thread> worker = new AtomicReference<>();
        background.start(wakeUps::release);

        background.run(() -> worker.set(Thread.currentThread()), results::add);
        background.run(() -> {
            throw full;
        }, results::add);
        wakeUps.acquire(2);

        assertThat(worker.get()).isNotNull().isNotEqualTo(Thread.currentThread());
        assertThat(results).as("before the command thread asks").isEmpty();
        background.deliver();
        assertThat(results).containsExactly(Optional.empty(), Optional.of(full));
    }

    @Test
    void withoutAnEventLoopTheWorkIsDoneAtOnce() {
        background.run(() -> { }, results::add);

        assertThat(results).containsExactly(Optional.empty());
    }

    @Test
    void aBugInTheWorkIsAFailureOfThatWork() throws InterruptedException {
        IllegalStateException bug = new IllegalStateException();
        background.start(wakeUps::release);

        background.run(() -> {
            throw bug;
        }, results::add);
        wakeUps.acquire();
        background.deliver();

        assertThat(results.getFirst().orElseThrow()).hasCause(bug);
    }

    @Test
    void aFullHeapIsRethrownOnTheCommandThread() throws InterruptedException {
        background.start(wakeUps::release);

        background.run(() -> {
            throw new OutOfMemoryError("simulated");
        }, results::add);
        wakeUps.acquire();

        assertThatThrownBy(background::deliver).isInstanceOf(OutOfMemoryError.class);
    }

    /// The work lasts until the closing thread waits for it.
    @Test
    void closingWaitsForPendingWorkAndEndsTheThread() throws InterruptedException {
        Thread closing = Thread.currentThread();
        AtomicReference<Thread> worker = new AtomicReference<>();
        background.start(wakeUps::release);
        background.run(() -> {
            await(() -> closing.getState() == Thread.State.TIMED_WAITING);
            worker.set(Thread.currentThread());
        }, results::add);

        background.close();

        assertThat(worker.get()).as("the thread that has done the work").isNotNull();
        assertThat(worker.get().join(Duration.ofSeconds(10))).as("whether it has ended").isTrue();
    }
}
