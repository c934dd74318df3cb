package readis.server.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Reply;
import readis.server.config.NodeSettings;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NodeEndpointTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            shard: a                          | 7000 | 17000
            cluster-port: 0                   | 7000 | 17000
            cluster-port: 9000                | 7000 | 9000
            tls-port: 8000                    | 7000 | 17000
            tls-port: 8000, tls-cluster: yes  | 8000 | 18000
            """)
    void theBusPortFollowsThePortForPeersUnlessItIsSet(String settings, int peerPort, int busPort) throws IOException {
        NodeEndpoint node = endpoint(7000, settings);

        assertThat(List.of(node.port(), node.peerPort(), node.busPort())).containsExactly(7000, peerPort, busPort);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            * -::*               | 127.0.0.1
            192.0.2.1 -127.0.0.1 | 127.0.0.1
            192.0.2.1 192.0.2.2  | 192.0.2.1
            -192.0.2.1 192.0.2.2 | 192.0.2.2
            -192.0.2.1           | 192.0.2.1
            """)
    void theHostIsLoopbackOrTheFirstRequiredAddress(String bind, String host) throws IOException {
        assertThat(endpoint(7000, "bind: '" + bind + "'").host()).isEqualTo(host);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            shard: a                                          | [PING]
            requirepass: own, masterauth: other               | [AUTH own, PING]
            requirepass: "", masteruser: ann, masterauth: key | [AUTH ann key, PING]
            masteruser: "", masterauth: key                   | [AUTH key, PING]
            """)
    void aCommandFollowsALoginWithTheNodesOwnCredentials(String settings, String requests) throws IOException {
        try (ScriptedServer server = new ScriptedServer(Reply::bulk)) {
            assertThat(endpoint(server.port(), settings).ask("PING")).isEqualTo(Reply.bulk("PING"));
            assertThat(server.requests).hasToString(requests);
        }
    }

    @Test
    void anErrorReplyIsAFailure() throws IOException {
        try (ScriptedServer server = new ScriptedServer(_ -> Reply.error("WRONGPASS"))) {
            NodeEndpoint node = NodeEndpoint.local(server.port(), Optional.of("secret"));

            assertThatIOException().isThrownBy(() -> node.ask("PING")).withMessage("the server refused: WRONGPASS");
            assertThat(server.requests).containsExactly("AUTH secret");
            assertThat(node.busPort()).isEqualTo(server.port() + 10_000);
        }
    }

    private NodeEndpoint endpoint(int port, String settings) throws IOException {
        Path file = Files.writeString(folder.resolve("nodes.yaml"), "nodes: [{port: %s, %s}]".formatted(port, settings));
        return NodeEndpoint.of(NodeSettings.ofFile(file).orElseThrow().getFirst());
    }
}
