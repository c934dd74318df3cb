package readis.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.server.ServerProcess;
import readis.server.ServerProcess.Kind;

/// Redis 7.0 cannot read 7.2 snapshots and does not report its version. Its operator sees only repeated reconnects.
@Tag("ci")
class OldReplicaTest {

    @Test
    void theLogNamesTheSettingThatItNeeds(@TempDir Path directory) throws IOException {
        try (ServerProcess master = new ServerProcess(Kind.READIS, directory)) {
            master.call("SADD words a b");
            takeSnapshotAndLeave(master.port());
            master.await("the log names the setting", () -> master.log().contains("rdb-save-version"));
        }
    }

    private static void takeSnapshotAndLeave(int port) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write("PSYNC ? -1\r\n".getBytes(StandardCharsets.US_ASCII));
            DataInputStream answer = new DataInputStream(socket.getInputStream());
            assertThat(line(answer)).startsWith("+FULLRESYNC");
            int length = Integer.parseInt(line(answer).substring(1));
            assertThat(answer.readNBytes(length)).startsWith("REDIS0011".getBytes(StandardCharsets.US_ASCII));
        }
    }

    /// The next non-empty line. Empty lines are the master's keepalives.
    private static String line(DataInputStream input) throws IOException {
        StringBuilder line = new StringBuilder();
        while (true) {
            int next = input.readUnsignedByte();
            if (next != '\n') {
                line.append((char) next);
            } else if (!line.toString().isBlank()) {
                return line.toString().strip();
            }
        }
    }
}
