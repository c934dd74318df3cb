package readis.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.storage.Conversation;
import readis.storage.Value;

class PersistenceTest {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int KEYS = 1000;
    private static final long FOR_EACH_KEY = 4096;

    /// MIGRATE makes one for each key of a slot.
    @Test
    void aPayloadTakesMemoryInProportionToItsValue() {
        Conversation client = new Conversation(Archive.rooms());
        client.ask("SET k " + "x".repeat(32));
        Persistence persistence = Archive.room(client.keyspace(), client.clock(), List.of());
        Value value = client.keyspace().databases().getFirst().contents().value(Bytes.of("k")).orElseThrow();
        Bytes payload = persistence.payload(value);
        long before = THREADS.getCurrentThreadAllocatedBytes();
        int length = 0;
        for (int key = 0; key < KEYS; key++) {
            length += persistence.payload(value).length();
        }
        long allocated = THREADS.getCurrentThreadAllocatedBytes() - before;

        assertThat(length).isEqualTo(KEYS * payload.length());
        assertThat(allocated).isLessThan(KEYS * FOR_EACH_KEY);
    }
}
