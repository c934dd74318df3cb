package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import readis.client.ReplUser;
import readis.server.InMemoryServer;
import readis.server.InMemoryServers;

/// Types into two REPLs the session in which the replication chapter starts a replica and breaks its link.
class ReplicaTranscriptTest {

    private static final String MASTER_IP = "192.0.2.1";

    private final InMemoryServers world = new InMemoryServers(1);
    private final InMemoryServer master = world.start(MASTER_IP);
    private final InMemoryServer replica = world.start("192.0.2.2");
    @AutoClose
    private final ReplUser atMaster = ReplUser.at(master);
    @AutoClose
    private final ReplUser atReplica = ReplUser.at(replica);

    @Test
    void theReplicaSyncsFullyAndThenPartially() {
        Map<String, ReplUser> byPort = Map.of("6380", atMaster, "6381", atReplica);
        Iterator<String> lines = transcriptsIn("docs/08-replication.md").iterator();
        while (lines.hasNext()) {
            String line = lines.next();
            if (line.equals("-- wait for the replica --")) {
                world.runFor(Duration.ofSeconds(10));
            } else {
                List<String> call = List.of(line.replace("127.0.0.1 6380", MASTER_IP + " 6379").split("> ", 2));
                assertThat(byPort.get(call.getFirst()).call(call.getLast())).as(line).isEqualTo(lines.next());
            }
        }
        assertThat(master.text("INFO stats")).contains("sync_full:1", "sync_partial_ok:1");
        assertThat(atReplica.awaitPrompt()).endsWith("(replica)>");
        try (ReplUser newcomer = ReplUser.at(master)) {
            assertThat(newcomer.awaitPrompt()).endsWith("(master)>");
        }
    }

    @Test
    void theReadmeShowsAnExcerpt() {
        assertThat(transcriptsIn("docs/08-replication.md")).containsSubsequence(transcriptsIn("replication/README.md"));
    }

    private static List<String> transcriptsIn(String page) {
        return Page.read(Repository.here().root().resolve(page)).fences().stream()
                .filter(fence -> fence.info().equals("servers")).flatMap(fence -> fence.lines().stream()).toList();
    }
}
