package readis.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RequestThreadsTest {

    private final List<Thread> threads = new ArrayList<>();
    private final RequestThreads requests = new RequestThreads(this::newThread, 2);
    private final CountDownLatch end = new CountDownLatch(1);
    private final List<String> aborted = new CopyOnWriteArrayList<>();

    @AfterEach
    void endRequests() {
        end.countDown();
    }

    @Test
    void atTheLimitTheOldestRequestIsAborted() throws InterruptedException {
        List.of("first", "second", "third").forEach(this::stall);

        assertThat(abortedAtTheEnd()).containsExactly("first");
    }

    @Test
    void aFinishedRequestFreesItsPlace() throws InterruptedException {
        stall("first");
        requests.execute(() -> { });
        threads.getLast().join();
        stall("third");

        assertThat(abortedAtTheEnd()).isEmpty();
    }

    @Test
    void aShutdownAbortsAll() throws InterruptedException {
        List.of("first", "second").forEach(this::stall);

        requests.abortAll();

        assertThat(abortedAtTheEnd()).containsExactlyInAnyOrder("first", "second");
    }

    private Thread newThread(Runnable request) {
        threads.add(Thread.ofVirtual().unstarted(request));
        return threads.getLast();
    }

    private void stall(String name) {
        requests.execute(() -> {
            try {
                end.await();
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
            if (Thread.interrupted()) {
                aborted.add(name);
            }
        });
    }

    private List<String> abortedAtTheEnd() throws InterruptedException {
        end.countDown();
        for (Thread thread : threads) {
            thread.join();
        }
        return aborted;
    }
}
