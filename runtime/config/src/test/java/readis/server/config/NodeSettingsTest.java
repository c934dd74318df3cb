package readis.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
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

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            {port: 2};                          some nodes have a 'shard', and others have none
            {port: 2, shard: a};                there are 2 masters in shard a
            {port: 2, shard: b, role: replica}; there are 0 masters in shard b
            """)
    void eachShardNeedsOneMaster(String second, String reason) throws IOException {
        Path file = file("nodes: [{port: 1, shard: a}, " + second + "]");

        assertThatThrownBy(() -> NodeSettings.ofFile(file)).hasMessageContaining(reason);
    }

    @Test
    void aNodeWithOnlyATlsPortUsesTlsOnAllLinks() throws IOException {
        List<NodeSettings> nodes = NodeSettings.ofFile(file("""
                nodes:
                  - {tls-port: 1, shard: a}
                  - {port: 2, tls-port: 3, shard: b}
                  - {port: 4, shard: c}
                """)).orElseThrow();

        assertThat(nodes).map(NodeSettings::shard).containsExactly("a", "b", "c");
        assertThat(nodes).map(NodeSettings::isTlsOnly).containsExactly(true, false, false);
        assertThat(nodes.getFirst().lines()).map(ConfigurationLine::toRedisConf)
                .containsExactlyInAnyOrder("tls-port 1", "port 0", "tls-replication yes", "tls-cluster yes");
        assertThat(nodes).map(peer -> nodes.getFirst().portOf(peer, "tls-cluster")).containsExactly(1, 3, 4);
        assertThat(nodes).map(peer -> nodes.getLast().portOf(peer, "tls-cluster")).containsExactly(1, 2, 4);
    }

    @Test
    void furtherSettingsOverrideAllButThePorts() throws IOException {
        NodeSettings node = NodeSettings.ofFile(file("nodes: [{port: 1, hz: 20}]")).orElseThrow().getFirst();

        assertThat(node.with(ConfigurationLine.ofArguments(List.of("--hz", "30"))).value("hz")).contains("30");
        for (String port : List.of("--port", "--tls-port")) {
            assertThatThrownBy(() -> node.with(ConfigurationLine.ofArguments(List.of(port, "2"))))
                    .hasMessageContaining("Each node needs its own port");
        }
    }

    @Test
    void anInputFileIsLookedUpInTheNodesFolderAndThenInDir() throws IOException {
        Files.createDirectory(folder.resolve("7000"));
        Files.createDirectory(folder.resolve("jars"));
        for (String name : List.of("users.acl", "7000/users.acl", "ca.crt", "dump.rdb")) {
            Files.createFile(folder.resolve(name));
        }

        NodeSettings node = NodeSettings.ofFile(file("""
                dir: '%s'
                nodes: [{port: 7000, aclfile: users.acl, tls-ca-cert-file: ca.crt, module-dir: jars, dbfilename: dump.rdb}]
                """.formatted(folder))).orElseThrow().getFirst();

        assertThat(Stream.of("aclfile", "tls-ca-cert-file", "module-dir", "dbfilename").map(node::file))
                .isEqualTo(Stream.of("7000/users.acl", "ca.crt", "jars", "7000/dump.rdb").map(folder::resolve)
                        .map(Optional::of).toList());
    }
}
