package readis.server.nodes;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class LocalServerTest {

    /// Linux refuses the bind before this check is reached; macOS does not.
    @Test
    void aListenerIsFoundWithoutBinding() throws IOException {
        int port = FreePorts.next();
        LocalServer.requireFree(port);
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThatIOException().isThrownBy(() -> LocalServer.requireNoListener(port));
        }
    }
}
