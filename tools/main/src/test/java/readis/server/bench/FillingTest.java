package readis.server.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.server.TestServer;
import readis.server.nodes.BlockingClient;

class FillingTest {

    @Test
    void usage() throws Exception {
        try (TestServer server = TestServer.start(); BlockingClient client = new BlockingClient(server.port())) {
            Filling.strings(2500).into(client);
            assertThat(client.ask("DBSIZE")).isEqualTo(Reply.integer(2500));
            assertThat(client.ask("STRLEN", "key:2499")).isEqualTo(Reply.integer(32));
        }
    }

    @Test
    void mortalsDieTogether() throws Exception {
        try (TestServer server = TestServer.start(); BlockingClient client = new BlockingClient(server.port())) {
            Filling.mortals(3, 4_000_000_000_000L).into(client);
            assertThat(client.ask("PEXPIRETIME", "key:000000000000")).isEqualTo(Reply.integer(4_000_000_000_000L));
            assertThat(client.ask("PEXPIRETIME", "key:000000000002")).isEqualTo(Reply.integer(4_000_000_000_000L));
        }
    }

    @Test
    void saysWhatTheServerRefused() throws Exception {
        try (TestServer server = TestServer.start(); BlockingClient client = new BlockingClient(server.port())) {
            Filling wrong = new Filling("wrong", 1, _ -> Request.of("NO-SUCH-COMMAND"));
            assertThatThrownBy(() -> wrong.into(client)).isInstanceOf(IOException.class)
                    .hasMessageContaining("unknown command");
        }
    }

    @Test
    void theTableShowsMegabytesAndTheRatio() {
        assertThat(Footprint.table(List.of(new Footprint(Filling.strings(1000), 100 << 20, 150 << 20)))).isEqualTo("""
                Below 1.00 Readis takes less memory.

                | resident memory of | redis-server | Readis | Readis / redis-server |
                |---|---|---|---|
                | 1,000 strings of 32 bytes | 100 MB | 150 MB | 1.50 |
                """);
    }
}
