package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Reply;

/// Tools ask every server for its cluster and its modules, and must learn that there are none.
class StandaloneTest {

    private final TestServer server = TestServer.start();
    private final WireClient client = server.connect();

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"CLUSTER INFO", "CLUSTER NODES", "CLUSTER SLOTS", "CLUSTER HELP", "CLUSTER SETSLOT 1 STABLE",
        "READONLY", "READWRITE", "ASKING"})
    void clusterSupportIsDisabled(String request) {
        assertThat(client.call(request)).isEqualTo(Reply.error("ERR This instance has cluster support disabled"));
    }

    @Test
    void otherWordsAreNoSubcommands() {
        assertThat(client.call("CLUSTER NOPE")).isEqualTo(
                Reply.error("ERR unknown subcommand 'NOPE'. Try CLUSTER HELP."));
        assertThat(client.call("CLUSTER INFO x")).isEqualTo(
                Reply.error("ERR wrong number of arguments for 'cluster|info' command"));
    }

    @Test
    void onlyTheBundledModulesAreLoaded() {
        assertThat(client.call("MODULE LIST").toString()).contains("tagging", "namespaces");
        assertThat(client.call("MODULE LOAD /a.so").toString()).contains("ERR MODULE command not allowed.");
    }

    @Test
    void channelsAreNoKeys() {
        assertThat(client.call("COMMAND GETKEYS SSUBSCRIBE a")).isEqualTo(
                Reply.error("ERR The command has no key arguments"));
        assertThat(client.call("COMMAND GETKEYSANDFLAGS SPUBLISH a b")).isEqualTo(
                Reply.error("ERR The command has no key arguments"));
    }
}
