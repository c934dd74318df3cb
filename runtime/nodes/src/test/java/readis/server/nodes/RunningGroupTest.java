package readis.server.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.build.NotOnWindows;
import readis.build.Processes;
import readis.protocol.Reply;
import readis.server.config.NodeSettings;
import readis.server.process.ParentProcess;

/// A group in a process of its own. A shell script takes the place of each node's `java`.
@NotOnWindows("it needs sh and SIGTERM")
class RunningGroupTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String NODE = """
            #!/bin/sh
            sleep 30 > /dev/null 2>&1 &
            trap 'kill $!; echo node >> stopped; exit 0' TERM
            echo "$1 ${READIS_GROUP_FILE##*/}"
            echo 'readis: ready on port 0'
            echo running
            wait
            """;

    static final class Group {

        static void main() throws IOException, InterruptedException {
            Path yaml = Path.of("nodes.yaml");
            List<NodeSettings> nodes = NodeSettings.ofFile(yaml).orElseThrow();
            // Makes the JDK open its modules, for which it needs the real home folder.
            Objects.requireNonNull(Object.class.getResource("Object.class"));
            System.setProperty("java.home", ".");
            NodeGroup.serve(yaml, nodes);
        }
    }

    @TempDir
    private Path folder;

    @Test
    void aShardIsFormedAndItsNodesStopWithTheGroup() throws IOException, InterruptedException {
        try (ScriptedServer master = clusterNode("m", " 0-16383", "role:master");
                ScriptedServer replica = clusterNode("r", "", "role:slave\r\nmaster_port:1\r\nmaster_link_status:up")) {
            int one = master.port();
            int two = replica.port();

            String log = formAndStop("[{port: %s, shard: a, role: replica}, {port: %s, shard: a}]".formatted(two, one));

            assertThat(replica.requests).contains("CLUSTER REPLICATE m");
            assertThat(log).contains(one + "   master\n", two + "   replica of 1\n", "The cluster is ready.",
                    one + " | -Dreadis.parent=stays nodes.yaml\n", two + " | has exited\n")
                    .doesNotContain(ParentProcess.READY);
            assertThat(folder.resolve("stopped")).hasContent("node\nnode\n");
            assertThat(folder.resolve(one + "/generated.conf")).content().contains("\nport " + one + "\n")
                    .containsPattern("\ndir .*/" + one + "\"?\n");
        }
    }

    @Test
    void aDaemonsNodesAllStopIfOneDoesNotStart() throws IOException, InterruptedException {
        String failsOn7001 = NODE.replace("#!/bin/sh\n", "#!/bin/sh\ncase $* in */7001/*) exit 3 ;; esac\n");

        Process group = start(failsOn7001, "[{port: 7000}, {port: 7001, role: replica}]",
                ParentProcess.OPTION + ParentProcess.LEAVES);
        group.waitFor();

        assertThat(log()).contains("7000 | -Dreadis.parent=group ", "7001 | has exited with status 3");
        assertThat(folder.resolve("stopped")).hasContent("node\n");
    }

    /// A node of a cluster whose members have met. Each is a master, with these slots.
    private static ScriptedServer clusterNode(String id, String slots, String replication) throws IOException {
        return new ScriptedServer(request -> Reply.bulk(switch (request) {
            case "CLUSTER INFO" -> "cluster_state:ok\r\ncluster_slots_assigned:16384\r\ncluster_known_nodes:2\r\n";
            case "CLUSTER NODES" -> id + " address myself,master - 0 0 1 connected" + slots + "\nm address master\n";
            default -> replication;
        }));
    }

    /// Stops the group with SIGTERM once both nodes run and the formation has ended. Returns the log.
    private String formAndStop(String nodes) throws IOException, InterruptedException {
        Process group = start(NODE, nodes);
        await(() -> !group.isAlive() || log().matches("(?s)(?=.*running.*running).*(cluster is ready|failed to form).*"));
        group.destroy();
        group.waitFor();
        return log();
    }

    private Process start(String script, String nodes, String... options) throws IOException {
        Path node = Files.writeString(Files.createDirectory(folder.resolve("bin")).resolve("java"), script);
        Files.setPosixFilePermissions(node, PosixFilePermissions.fromString("rwx------"));
        Files.writeString(folder.resolve("nodes.yaml"), "nodes: " + nodes);
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of(options));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Group.class.getName()));
        return Processes.start(LIMIT, new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile()));
    }

    private String log() throws IOException {
        return Files.readString(folder.resolve("log"));
    }
}
