package readis.server.config;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupOptionsTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {port: 1, shard: a}, {port: 2, shard: a, role: replica}                        | --cluster-enabled no
            {port: 1, shard: a}, {port: 2, shard: a, role: replica}                        | --replicaof no one
            {port: 1}, {port: 2, role: replica}                                            | --hz 20 --slaveof NO ONE
            {port: 1, replicaof: no one}, {port: 2, role: replica, replicaof: localhost 1} | --replicaof no one
            """)
    void anOptionThatTheGroupWouldIgnoreIsRefused(String nodes, String options) {
        assertThatThrownBy(() -> check(nodes, options)).hasMessageContaining("start one node alone");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {port: 1, shard: a}                                         | --cluster-enabled yes
            {port: 1}, {port: 2, role: replica}                         | --cluster-enabled no
            {port: 1}, {port: 2, role: replica}                         | --replicaof localhost 9
            {port: 1, replicaof: localhost 9}, {port: 2, role: replica} | --replicaof no one
            {port: 1}                                                   | --replicaof localhost 9 --replicaof no one
            """)
    void anOptionThatTheGroupFollowsIsAccepted(String nodes, String options) {
        assertThatCode(() -> check(nodes, options)).doesNotThrowAnyException();
    }

    private void check(String nodes, String options) throws IOException {
        Path file = Files.writeString(folder.resolve("group.yaml"), "nodes: [%s]".formatted(nodes));
        GroupOptions.check(NodeSettings.ofFile(file).orElseThrow(),
                ConfigurationLine.ofArguments(List.of(options.split(" ", -1))));
    }
}
