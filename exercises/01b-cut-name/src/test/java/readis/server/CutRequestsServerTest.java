package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.protocol.Reply;

/// The whole server, with a real socket, on your decoder.
@Task(4)
class CutRequestsServerTest {

    private static final String SET = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1\r\nv\r\n";

    private final TestServer server = TestServer.start();
    private final WireClient client = server.connect();

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    /// The reply to the first SET shows that the server has read the chunk, including the start of the second SET.
    @Test
    void yourServerUnderstandsASetThatComesInTwoPieces() {
        for (int cut = 1; cut < SET.length(); cut++) {
            client.send(SET + SET.substring(0, cut));
            assertThat(client.reply()).as("a whole SET").isEqualTo(Reply.OK);
            client.send(SET.substring(cut));
            assertThat(client.reply()).as("a SET cut after %d bytes", cut).isEqualTo(Reply.OK);
        }
    }
}
