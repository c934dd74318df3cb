package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import readis.client.ReplyFormatter;
import readis.server.InMemoryServer;
import readis.server.InMemoryServers;

/// Runs the session in which the replication chapter starts a replica and breaks its link.
class ReplicaTranscriptTest {

    private static final String MASTER_IP = "192.0.2.1";

    private final InMemoryServers world = new InMemoryServers(1);
    private final InMemoryServer master = world.start(MASTER_IP);
    private final InMemoryServer replica = world.start("192.0.2.2");

    @Test
    void theReplicaSyncsFullyAndThenPartially() {
        Map<String, InMemoryServer> byPort = Map.of("6380", master, "6381", replica);
        Iterator<String> lines = Page.read(Repository.here().docs().resolve("08-replication.md")).fences().stream()
                .filter(fence -> fence.info().equals("servers")).flatMap(fence -> fence.lines().stream()).iterator();
        while (lines.hasNext()) {
            String line = lines.next();
            if (line.equals("-- wait for the replica --")) {
                world.runFor(Duration.ofSeconds(10));
            } else {
                List<String> call = List.of(line.replace("127.0.0.1 6380", MASTER_IP + " 6379").split("> ", 2));
                String reply = ReplyFormatter.TERMINAL.format(byPort.get(call.getFirst()).call(call.getLast())).toString();
                assertThat(reply.strip()).as(line).isEqualTo(lines.next());
            }
        }
        assertThat(master.text("INFO stats")).contains("sync_full:1", "sync_partial_ok:1");
    }
}
