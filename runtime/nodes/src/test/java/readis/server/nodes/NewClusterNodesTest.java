package readis.server.nodes;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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

    private void check(String settings, String files) throws IOException {
        for (String name : files.split(" ", -1)) {
            Path file = folder.resolve("7000").resolve(name);
            Files.createDirectories(file.getParent());
            Files.writeString(file, "content");
        }
        String yaml = "dir: '%s'\nnodes: [{port: 7000, %s}]".formatted(folder.toString().replace("'", "''"), settings);
        List<NodeSettings> group = NodeSettings.ofFile(Files.writeString(folder.resolve("nodes.yaml"), yaml)).orElseThrow();
        NewClusterNodes.requireEmpty(List.of(new NodeConfigFile(group.getFirst(), group)), 1);
    }
}
