package readis.server;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.util.List;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;

/// What a pause does to keys that die meanwhile, told by redis-server and Readis.
class PauseOracleTest {

    @Test
    void usage() {
        try (Oracle oracle = Oracle.start();
                TestServer server = TestServer.startOnSystemClock("--enable-debug-command", "yes");
                WireClient redis = oracle.connect(); WireClient readis = server.connect()) {
            for (WireClient client : List.of(redis, readis)) {
                client.call("DEBUG SET-ACTIVE-EXPIRE 0");
                client.call("SET a x PX 1");
                client.call("CLIENT PAUSE 1000000 WRITE");
                await(() -> client.call("GET a").equals(Reply.NULL));
                assertThat(client.call("DBSIZE")).isEqualTo(Reply.integer(1));
                assertThat(client.call("EXISTS a")).isEqualTo(Reply.integer(0));
                client.call("CLIENT UNPAUSE");
                assertThat(client.call("EXISTS a")).isEqualTo(Reply.integer(0));
                assertThat(client.call("DBSIZE")).isEqualTo(Reply.integer(0));
            }
        }
    }
}
