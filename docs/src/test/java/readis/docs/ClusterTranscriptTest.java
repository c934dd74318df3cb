package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import readis.client.ReplUser;
import readis.server.InMemoryServer;
import readis.server.InMemoryServers;
import readis.server.cluster.InMemoryCluster;

/// Types the cluster chapter's transcripts, in order, into REPLs on the masters A, B and C. `$B` stands for the ID of B.
class ClusterTranscriptTest {

    private static final Pattern ID = Pattern.compile("\\$([ABC])");

    private final List<InMemoryServer> nodes = InMemoryCluster.start(new InMemoryServers(1), 3);
    private final List<String> ids = nodes.stream().map(node -> node.text("CLUSTER MYID")).toList();
    private final List<ReplUser> users = nodes.stream().map(ReplUser::at).toList();

    private static int index(String name) {
        return name.charAt(0) - 'A';
    }

    @AfterEach
    void leave() {
        users.forEach(ReplUser::close);
    }

    @Test
    void theTranscriptMatches() {
        List<String> lines = transcriptsIn("docs/09-cluster.md");
        assertThat(lines).isNotEmpty();
        for (int i = 0; i < lines.size(); i += 2) {
            String[] call = lines.get(i).split("> ", 2);
            String request = ID.matcher(call[1]).replaceAll(name -> ids.get(index(name.group(1))));
            assertThat(users.get(index(call[0])).call(request)).as(lines.get(i)).isEqualTo(lines.get(i + 1));
        }
    }

    @Test
    void theReadmeShowsAnExcerpt() {
        assertThat(transcriptsIn("docs/09-cluster.md")).containsSubsequence(transcriptsIn("cluster/README.md"));
    }

    private static List<String> transcriptsIn(String page) {
        return Page.read(Repository.here().root().resolve(page)).fences().stream()
                .filter(fence -> fence.info().equals("cluster")).flatMap(fence -> fence.lines().stream()).toList();
    }
}
