package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import readis.client.ReplyFormatter;
import readis.server.InMemoryServer;
import readis.server.InMemoryServers;
import readis.server.cluster.InMemoryCluster;

/// Runs the transcripts of the cluster chapter, in order, on the three masters A, B and C. `$B` stands for the ID of B.
class ClusterTranscriptTest {

    private static final Pattern ID = Pattern.compile("\\$([ABC])");

    private final List<InMemoryServer> nodes = InMemoryCluster.start(new InMemoryServers(1), 3);

    private InMemoryServer node(String name) {
        return nodes.get(name.charAt(0) - 'A');
    }

    @Test
    void theTranscriptMatches() {
        Page chapter = Page.read(Repository.here().docs().resolve("09-cluster.md"));
        List<String> lines = chapter.fences().stream().filter(fence -> fence.info().equals("cluster"))
                .flatMap(fence -> fence.lines().stream()).toList();
        assertThat(lines).isNotEmpty();
        for (int i = 0; i < lines.size(); i += 2) {
            String[] call = lines.get(i).split("> ", 2);
            String request = ID.matcher(call[1]).replaceAll(name -> node(name.group(1)).text("CLUSTER MYID"));
            assertThat(ReplyFormatter.TERMINAL.format(node(call[0]).call(request)).toString().strip())
                    .as(lines.get(i)).isEqualTo(lines.get(i + 1));
        }
    }
}
