package readis.server.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Reply;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TakenPortTest {

    @Test
    void onlyATakenPortHasAnAlternative() throws IOException {
        int port = FreePorts.next();
        assertThat(TakenPort.alternativeTo(port)).isEmpty();

        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThat(TakenPort.alternativeTo(port).orElseThrow()).isBetween(port + 1, port + 100);
            assertThatIOException().isThrownBy(() -> LocalServer.requireFree(port)).withMessageContaining("is taken");
        }
    }

    @ParameterizedTest
    @CsvSource({"false, readis_version:1, true", "false, redis_version:7.2.4, false", "true, NOAUTH, true",
        "true, ERR, false"})
    void readisIsRecognizedByItsInfoOrByAskingForAPassword(boolean isError, String text, boolean isReadis)
            throws IOException {
        try (ScriptedServer server = new ScriptedServer(_ -> isError ? Reply.error(text) : Reply.bulk(text))) {
            assertThat(TakenPort.hasReadis(server.port())).isEqualTo(isReadis);
        }
    }
}
