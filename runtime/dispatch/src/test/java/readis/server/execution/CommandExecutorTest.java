package readis.server.execution;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.server.client.TestClient;

/// Examples of requests on their way through the dispatcher.
class CommandExecutorTest {

    private final TestServer server = new TestServer();

    @Test
    void usage() {
        TestClient client = server.connect();
        assertThat(client.ask("SET k v PX 100")).isEqualTo("OK");
        assertThat(client.ask("MULTI")).isEqualTo("OK");
        assertThat(client.ask("GET k")).isEqualTo("QUEUED");
        assertThat(client.ask("EXEC")).isEqualTo("[v]");
        server.advance(101);
        assertThat(client.send("GET k")).isEqualTo(Reply.NULL);
    }

    @Test
    void aBlockedClientIsServedBeforeTheNextRequest() {
        TestClient consumer = server.connect();
        TestClient producer = server.connect();
        assertThat(consumer.send("BLPOP jobs 0")).isEqualTo(Reply.NONE);
        assertThat(producer.ask("RPUSH jobs a")).isEqualTo("1");
        assertThat(consumer.takeReceived()).map(ReplyText::of).containsExactly("[jobs a]");
    }
}
