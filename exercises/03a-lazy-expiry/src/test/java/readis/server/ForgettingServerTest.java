package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.protocol.Reply;

/// A whole server on your classes, with a real socket and a manual clock.
@Task(6)
class ForgettingServerTest {

    private final TestServer server = TestServer.start();
    private final WireClient client = server.connect();

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    @Test
    void aKeyIsThereAndThenItIsNot() {
        client.call("SET a x PX 1500");
        pass(1500);
        assertThat(client.call("GET a")).isEqualTo(Reply.bulk("x"));
        assertThat(client.call("PTTL a")).isEqualTo(Reply.integer(0));
        pass(1);
        assertThat(client.call("GET a")).isEqualTo(Reply.NULL);
        assertThat(client.call("EXISTS a")).isEqualTo(Reply.integer(0));
        assertThat(client.call("TYPE a")).isEqualTo(Reply.simple("none"));
        assertThat(client.call("TTL a")).isEqualTo(Reply.integer(-2));
        assertThat(client.call("DEL a")).isEqualTo(Reply.integer(0));
    }

    @Test
    void setBeginsANewLife() {
        client.call("SET a x PX 1500");
        client.call("SET a y");
        pass(1_000_000);
        assertThat(client.call("GET a")).isEqualTo(Reply.bulk("y"));
        assertThat(client.call("TTL a")).isEqualTo(Reply.integer(-1));
    }

    private void pass(long milliseconds) {
        server.clock().advance(Duration.ofMillis(milliseconds));
    }
}
