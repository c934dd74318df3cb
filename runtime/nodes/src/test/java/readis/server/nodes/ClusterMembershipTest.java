package readis.server.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.persistence.UnrecoverableException;
import readis.server.config.NodeSettings;

/// Each case has a node's settings, and the files with content in its folder.
class ClusterMembershipTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            shard: a                              | dump.rdb
            shard: a, save: ""                    | dump.rdb
            shard: a, dbfilename: b.rdb           | b.rdb
            shard: a, appendonly: yes             | dump.rdb
            shard: a, appendonly: yes             | appendonly.aof
            shard: a, appendonly: yes             | appendonlydir/1.incr.aof appendonlydir/appendonly.aof.manifest
            shard: a, cluster-config-file: b.conf | dump.rdb nodes.conf
            """)
    void aNodeWithKeysAndNoClusterFileIsRefused(String settings, String files) {
        assertThatThrownBy(() -> check(settings, files)).isInstanceOf(UnrecoverableException.class)
                .hasMessageContainingAll("7000 stored data", "mv '" + folder.resolve("7000"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            role: master                          | dump.rdb
            shard: a                              | users.acl
            shard: a                              | dump.rdb nodes.conf
            shard: a, cluster-config-file: b.conf | dump.rdb b.conf
            shard: a, dbfilename: b.rdb           | dump.rdb
            """)
    void otherNodesStart(String settings, String files) {
        assertThatCode(() -> check(settings, files)).doesNotThrowAnyException();
    }

    /// The slots are those of the other node in `nodes.conf`.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            yes | 8192-16383 | role: master                                    | true
            yes | 9000       | role: master}, {port: 7001, role: replica       | true
            yes | ''         | role: master                                    | false
            no  | 8192-16383 | role: master                                    | false
            yes | 8192-16383 | shard: a}, {port: 7001, shard: b                | false
            no  | ''         | shard: a}, {port: 7001, shard: a, role: replica | false
            """)
    void aNodeWithTheKeysOfOneShardAmongSeveralStaysInItsCluster(String wasInCluster, String slots, String settings,
            boolean isRefused) throws IOException {
        Files.createDirectories(folder.resolve("7000"));
        Files.writeString(folder.resolve("7000/generated.conf"), "cluster-enabled " + wasInCluster);
        Files.writeString(folder.resolve("7000/nodes.conf"), """
                %s 127.0.0.1:7000@17000 myself,master - 0 0 1 connected 0-8191
                %s 127.0.0.1:7001@17001 master - 0 0 2 connected %s
                vars currentEpoch 2 lastVoteEpoch 0
                """.formatted("a".repeat(40), "b".repeat(40), slots));

        Throwable refusal = catchThrowable(() -> check(settings, "dump.rdb"));

        assertThat(Optional.ofNullable(refusal).map(Throwable::getClass))
                .isEqualTo(isRefused ? Optional.of(UnrecoverableException.class) : Optional.empty());
    }

    private void check(String settings, String files) throws IOException, InterruptedException {
        for (String name : files.split(" ", -1)) {
            Path file = folder.resolve("7000").resolve(name);
            Files.createDirectories(file.getParent());
            Files.writeString(file, "content");
        }
        String yaml = "dir: '%s'\nnodes: [{port: 7000, %s}]".formatted(folder.toString().replace("'", "''"), settings);
        List<NodeSettings> group = NodeSettings.ofFile(Files.writeString(folder.resolve("nodes.yaml"), yaml)).orElseThrow();
        List<NodeConfigFile> nodes = new ArrayList<>();
        for (NodeSettings node : group) {
            nodes.add(new NodeConfigFile(node, group));
        }
        ClusterMembership.check(nodes, 1);
    }
}
