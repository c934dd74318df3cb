package readis.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class CommandThreadQueueProperties {

    private static final long TURN_MICROS = 500;

    @Provide
    Arbitrary<List<Long>> durations() {
        return Arbitraries.of(0L, 250L, 499L, 2000L).list().ofMaxSize(8);
    }

    @Property(tries = 100)
    void aRoundRunsTasksInOrderUntilHalfAMillisecondHasPassed(@ForAll("durations") List<Long> micros) {
        ManualTime time = new ManualTime();
        AtomicInteger wakeUps = new AtomicInteger();
        CommandThreadQueue queue = new CommandThreadQueue(wakeUps::incrementAndGet, time);
        List<Long> done = new ArrayList<>();
        micros.forEach(duration -> queue.add(() -> {
            time.sleep(TimeUnit.MICROSECONDS.toNanos(duration));
            done.add(duration);
        }));
        assertThat(wakeUps).as("the number of wake-ups").hasValue(micros.size());

        int expected = 0;
        do {
            for (long spent = 0; spent < TURN_MICROS && expected < micros.size(); expected++) {
                spent += micros.get(expected);
            }
            queue.run();

            assertThat(done).as("the durations of the tasks that have run").isEqualTo(micros.subList(0, expected));
            assertThat(queue.hasWork()).as("whether tasks are left").isEqualTo(expected < micros.size());
        } while (queue.hasWork());
    }

    @Example
    void aTaskThatATaskSubmitsWaitsForTheNextRound() {
        CommandThreadQueue queue = new CommandThreadQueue(() -> { }, new ManualTime());
        queue.add(() -> queue.add(() -> { }));

        queue.run();

        assertThat(queue.hasWork()).isTrue();
    }
}
