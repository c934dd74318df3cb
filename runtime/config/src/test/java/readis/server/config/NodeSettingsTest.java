package readis.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeSettingsTest {

    @TempDir
    private Path folder;

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("nodes.yaml"), text);
    }

    @Test
    void usage() throws IOException {
        List<NodeSettings> nodes = NodeSettings.ofFile(file("""
                hz: 20
                nodes:
                  - port: 7000
                  - {port: 7001, role: replica, hz: 30}
                """)).orElseThrow();
        assertThat(nodes).extracting(NodeSettings::port).containsExactly(7000, 7001);
        assertThat(nodes).extracting(NodeSettings::isReplica).containsExactly(false, true);
        assertThat(nodes).extracting(node -> node.value("hz").orElseThrow()).containsExactly("20", "30");
        assertThat(nodes.getLast().value("role")).isEmpty();
    }

    @Test
    void otherFilesDescribeOneServer() throws IOException {
        assertThat(NodeSettings.ofFile(file("port: 7000"))).isEmpty();
        assertThat(NodeSettings.ofFile(file(""))).isEmpty();
        assertThat(NodeSettings.ofFile(Path.of("redis.conf"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', value = {
        "7000; line 1; 'nodes' must be a list of servers",
        "[{role: master}]; line 1; needs a port of its own",
        "[{port: 7000}, {port: 7000, role: replica}]; line 1; another node already uses port 7000",
        "[{port: 7000}, {port: 7001}]; line 1; there are 2 masters",
        "[{port: 7000, role: leader}]; line 1; 'role' must be 'master' or 'replica', not 'leader'"})
    void whatCannotBeIsRefusedWithItsPlace(String nodes, String place, String reason) throws IOException {
        Path file = file("nodes: " + nodes);
        assertThatThrownBy(() -> NodeSettings.ofFile(file)).isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(place).hasMessageContaining(reason);
    }
}
