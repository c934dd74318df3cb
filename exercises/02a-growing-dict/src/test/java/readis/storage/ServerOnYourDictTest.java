package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.protocol.Reply;
import readis.server.TestServer;
import readis.server.WireClient;

/// The whole server, with a real socket, keeps its keys in your dict.
@Task(5)
class ServerOnYourDictTest {

    private static final int KEYS = 600;

    private final TestServer server = TestServer.start();
    private final WireClient client = server.connect();

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    @Test
    void everyKeyIsThereWhileTheTableGrows() {
        for (int i = 0; i < KEYS; i++) {
            assertThat(client.call("SET key:%s %s".formatted(i, i))).as("SET key:%s", i).isEqualTo(Reply.OK);
            int seen = i / 2;
            assertThat(client.call("GET key:" + seen)).as("GET key:%d after %d SETs", seen, i + 1)
                    .isEqualTo(Reply.bulk(String.valueOf(seen)));
        }
        assertThat(client.call("DBSIZE")).isEqualTo(Reply.integer(KEYS));
    }

    @Test
    void everyKeyIsThereWhileTheTableShrinks() {
        fill();
        for (int i = KEYS - 1; i >= 10; i--) {
            assertThat(client.call("DEL key:" + i)).as("DEL key:%d", i).isEqualTo(Reply.integer(1));
        }
        for (int i = 0; i < 10; i++) {
            assertThat(client.call("GET key:" + i)).as("GET key:%s", i).isEqualTo(Reply.bulk(String.valueOf(i)));
        }
    }

    @Test
    void aWalkSeesEveryKey() {
        fill();
        Set<Reply> seen = new HashSet<>();
        String cursor = "0";
        do {
            Reply.Array step = (Reply.Array) client.call("SCAN " + cursor);
            cursor = ((Reply.Bulk) step.items().getFirst()).value().toString();
            seen.addAll(((Reply.Array) step.items().getLast()).items());
        } while (!cursor.equals("0"));
        assertThat(seen).hasSize(KEYS);
    }

    private void fill() {
        for (int i = 0; i < KEYS; i++) {
            client.call("SET key:%s %s".formatted(i, i));
        }
    }
}
