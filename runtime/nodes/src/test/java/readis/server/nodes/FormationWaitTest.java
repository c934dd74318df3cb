package readis.server.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import readis.protocol.Reply;

/// What the formation of a cluster waits for. The only node has all slots already.
@Timeout(30)
class FormationWaitTest {

    private static final Reply INFO =
            Reply.bulk("cluster_state:ok\r\ncluster_slots_assigned:16384\r\ncluster_known_nodes:1\r\n");

    private final List<Long> moments = new ArrayList<>();

    @Test
    void aNodeThatIsLoadingOrBehindItsMasterIsAskedAgain() throws IOException, InterruptedException {
        Deque<Reply> states = new ArrayDeque<>(List.of(Reply.error("LOADING"),
                Reply.bulk("role:slave master_link_status:down"), Reply.bulk("role:slave master_link_status:up")));

        form(states::remove);

        assertThat(states).isEmpty();
    }

    @Test
    void anotherErrorEndsItAfterALookForNodesThatHaveExited() {
        assertThatIOException().isThrownBy(() -> form(() -> Reply.error("NOPERM"))).withMessageContaining("NOPERM");
        assertThat(moments).as("the waits for an exit, in ms").containsExactly(500L);
    }

    private void form(Supplier<Reply> replication) throws IOException, InterruptedException {
        try (ScriptedServer node = new ScriptedServer(request -> switch (request) {
            case "INFO replication" -> replication.get();
            case "CLUSTER INFO" -> INFO;
            case "CLUSTER NODES" -> Reply.bulk("a address myself,master - 0 0 1 connected 0-16383");
            case "QUIT" -> Reply.OK;
            default -> Reply.error("ERR a formed cluster needs no " + request);
        })) {
            ClusterFormation.of(List.of(node.port()), 1, moments::add).complete();
        }
    }
}
