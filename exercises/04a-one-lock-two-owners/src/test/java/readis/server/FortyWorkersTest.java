package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.protocol.Reply;

/// Workers on real sockets compete for an expired lock, on a server that uses your class.
@Task(5)
class FortyWorkersTest extends TwoWorkers {

    private static final int WORKERS = 40;
    private static final int NIGHTS = 5;

    @Test
    void whoeverIsFirstOwnsTheLockAndNobodyElse() {
        List<WireClient> workers = new ArrayList<>();
        for (int i = 0; i < WORKERS; i++) {
            workers.add(server.connect());
        }
        for (int night = 0; night < NIGHTS; night++) {
            theLockHasExpired();
            assertThat(owners(workers, night)).as("owners of the lock in night %d", night).containsExactly(first(night));
            assertThat(two.call("GET lock")).isEqualTo(Reply.bulk("worker" + first(night)));
            server.clock().advance(Duration.ofDays(1));
        }
        workers.forEach(WireClient::close);
    }

    private static int first(int night) {
        return night * 7 % WORKERS;
    }

    /// All workers watch the lock, some read it, all queue a SET, and then each sends EXEC in turn.
    private static List<Integer> owners(List<WireClient> workers, int night) {
        workers.forEach(worker -> worker.call("WATCH lock"));
        for (int i = 0; i < WORKERS; i++) {
            if (i % 8 == night) {
                assertThat(workers.get(i).call("GET lock")).as("the lock before anybody takes it").isEqualTo(Reply.NULL);
            }
            workers.get(i).call("MULTI");
            workers.get(i).call("SET lock worker" + i + " PX 1000");
        }
        List<Integer> owners = new ArrayList<>();
        for (int i = 0; i < WORKERS; i++) {
            int worker = (first(night) + i) % WORKERS;
            if (!workers.get(worker).call("EXEC").equals(Reply.NULL_ARRAY)) {
                owners.add(worker);
            }
        }
        return owners;
    }
}
