package readis.server.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.server.config.ConfigurationLine;
import readis.server.config.NodeSettings;

/// Which snapshots count as data.
class NodePersistenceTest {

    private static final String END = "\u00ff";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"no, dump.rdb", "yes, appendonlydir/appendonly.aof.1.base.rdb"})
    void aSnapshotCountsOnlyIfItHasKeys(String appendonly, String name) throws IOException {
        NodeSettings node = new NodeSettings(7000, false, "",
                ConfigurationLine.ofArguments(List.of("--dir", folder.toString(), "--appendonly", appendonly)));
        NodePersistence files = new NodePersistence(node, node);
        Files.createFile(Files.createDirectories(node.folder().resolve("appendonlydir")).resolve("appendonly.aof.manifest"));

        Files.writeString(node.folder().resolve(name), "REDIS0011" + END, StandardCharsets.ISO_8859_1);
        assertThat(List.of(files.hasStoredData(), files.startsWithData())).containsOnly(false);

        Files.writeString(node.folder().resolve(name), "REDIS0011\0\1k\1v" + END, StandardCharsets.ISO_8859_1);
        assertThat(List.of(files.hasStoredData(), files.startsWithData())).containsOnly(true);
    }
}
