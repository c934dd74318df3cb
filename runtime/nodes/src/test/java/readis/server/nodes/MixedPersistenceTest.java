package readis.server.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.server.config.NodeSettings;

/// Which differences between nodes get a warning.
class MixedPersistenceTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            appendonly: yes | appendonly: no                         | 1
            appendonly: no  | save: ""                               | 1
            appendonly: no  | save: 60 1                             | 1
            appendonly: yes | appendonly: yes, appendfsync: always   | 1
            save: ""        | save: "", shutdown-on-sigterm: save    | 1
            appendonly: yes | appendonly: YES, appendfsync: EVERYSEC | 0
            appendonly: yes | appendonly: yes, save: ""              | 0
            appendonly: no  | save: 3600 1 300 100 60 10000          | 0
            save: 60 1 30 2 | save: 30 2 60 1                        | 0
            save: 60 1      | save: [60 1, 60 1]                     | 0
            save: 60 1      | save: 60  1                            | 0
            save: 60 1      | save: 60\t1                            | 0
            save: 60 1 30 2 | save: 60 2 30 1                        | 1
            appendonly: no  | appendfsync: always                    | 0
            """)
    void aDifferenceCountsIfItChangesWhatARestartLoads(String one, String other, int expected) throws IOException {
        assertThat(warnings("{port: 7000, %s}, {port: 7001, role: replica, %s}".formatted(one, other))).hasSize(expected);
        assertThat(warnings("{port: 7000, %s}, {port: 7001, role: replica, %s}".formatted(other, one))).hasSize(expected);
    }

    @Test
    void eachShardIsComparedOnItsOwn() throws IOException {
        assertThat(warnings("""
                {port: 7000, shard: a, save: ""}, {port: 7001, shard: a, role: replica, save: ""},
                  {port: 7002, shard: b, appendonly: yes}, {port: 7003, shard: b, role: replica}"""))
                .singleElement().asString()
                .contains("shard b", "7002 has an AOF", "7003 has only snapshots", "every key").doesNotContain("7000");
    }

    private List<String> warnings(String nodes) throws IOException {
        Path file = Files.writeString(folder.resolve("nodes.yaml"), "nodes: [" + nodes + "]");
        return MixedPersistence.warnings(NodeSettings.ofFile(file).orElseThrow());
    }
}
