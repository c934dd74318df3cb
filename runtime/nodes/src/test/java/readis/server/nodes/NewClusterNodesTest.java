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
class NewClusterNodesTest {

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

    @ParameterizedTest
    @CsvSource({"no, b, true", "yes, b, false", "no, 'a, role: replica', false"})
    void anOldClusterFileCountsOnlyIfItsSlotsCoverTheKeys(String wasInCluster, String secondShard, boolean isRefused)
            throws IOException {
        Files.createDirectories(folder.resolve("7000"));
        Files.writeString(folder.resolve("7000/generated.conf"), "cluster-enabled " + wasInCluster);

        Throwable refusal = catchThrowable(
                () -> check("shard: a}, {port: 7001, shard: " + secondShard, "dump.rdb nodes.conf"));

        assertThat(Optional.ofNullable(refusal).map(Throwable::getClass))
                .isEqualTo(isRefused ? Optional.of(UnrecoverableException.class) : Optional.empty());
    }

    private void check(String settings, String files) throws IOException {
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
        NewClusterNodes.requireEmpty(nodes, 1);
    }
}
