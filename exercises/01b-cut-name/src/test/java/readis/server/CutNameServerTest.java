package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;

/// Reproduces the bug report over a real socket.
class CutNameServerTest {

    private final TestServer server = TestServer.start();
    private final WireClient client = server.connect();

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    /// Sends two commands so that the second reaches the server in two pieces, and expects both replies.
    @Test
    void theSecondCommandIsAnsweredToo() {
        throw new UnsupportedOperationException("01b task 4: The server handles split requests");
    }
}
