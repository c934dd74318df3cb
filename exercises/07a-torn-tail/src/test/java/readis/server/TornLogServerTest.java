package readis.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.persistence.LosingDisk;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// A bank on a whole server, where each transfer is a transaction. The log is truncated at many offsets, and a new server
/// starts on each prefix. The total balance must be preserved, whether or not the last transfer survives.
@Task(6)
class TornLogServerTest {

    private static final Path FILE = LosingDisk.root().resolve("appendonlydir/appendonly.aof.1.incr.aof");
    private static final int TRANSFERS = 3;
    private static final String BEGINS = "\r\n*1\r\n$5\r\nMULTI";
    private static final int PATIENCE_MS = 100;

    private final LosingDisk disk = new LosingDisk();

    /// Ann starts with 100 and Bob with 0; then Ann repeatedly transfers 10.
    @BeforeEach
    void bank() {
        try (TestServer server = start(disk)) {
            assertThat(lives(server)).as("a server lives that starts on an empty disk").isTrue();
            try (WireClient client = server.connect()) {
                client.call("MSET ann 100 bob 0");
                for (int i = 0; i < TRANSFERS; i++) {
                    transfer(client);
                }
            }
        }
    }

    private static TestServer start(LosingDisk disk, String... more) {
        List<String> directives = new ArrayList<>(List.of("--appendonly", "yes", "--dir", LosingDisk.root().toString()));
        directives.addAll(List.of(more));
        return TestServer.startOn(disk, directives.toArray(String[]::new));
    }

    private static void transfer(WireClient client) {
        client.call("MULTI");
        client.call("DECRBY ann 10");
        client.call("INCRBY bob 10");
        client.call("EXEC");
    }

    /// Waits until the server has loaded its log and replies, or has failed to start.
    private static boolean lives(TestServer server) {
        while (server.isAlive()) {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
                socket.setSoTimeout(PATIENCE_MS);
                socket.getOutputStream().write("GET ann\r\n".getBytes(StandardCharsets.US_ASCII));
                if (socket.getInputStream().read() == '$') {
                    return true;
                }
            } catch (IOException _) {
                // The server is not listening yet, or has stopped.
            }
        }
        return false;
    }

    private LosingDisk torn(int length) {
        LosingDisk left = disk.kill();
        left.put(FILE, disk.contents().get(FILE).slice(0, length).toArray());
        return left;
    }

    /// Offsets around each command of the last transfer: before the preceding LF, after it, and inside the command.
    private static List<Integer> tears(String whole) {
        List<Integer> lengths = new ArrayList<>();
        for (int at = whole.lastIndexOf(BEGINS); at >= 0; at = whole.indexOf("\r\n*", at + 2)) {
            lengths.addAll(List.of(at + 1, at + 2, at + 9));
        }
        return lengths;
    }

    @Test
    void noMoneyIsLostWhereverTheLogIsTorn() {
        String whole = disk.contents().get(FILE).toLatin1();
        for (int length : tears(whole)) {
            LosingDisk left = torn(length);
            int transfers = whole.substring(0, length).split("EXEC\r\n", -1).length - 1;
            try (TestServer server = start(left)) {
                assertThat(lives(server)).as("the server lives that starts on a log of %d bytes", length).isTrue();
                try (WireClient client = server.connect()) {
                    hasPaid(client, transfers, length);
                    transfer(client);
                }
            }
            recoversOnceMore(left, transfers + 1, length);
        }
    }

    private static void recoversOnceMore(LosingDisk left, int transfers, int length) {
        try (TestServer server = start(left)) {
            assertThat(lives(server)).as("a server lives on what was written behind a log of %d bytes", length).isTrue();
            try (WireClient client = server.connect()) {
                hasPaid(client, transfers, length);
            }
        }
    }

    private static void hasPaid(WireClient client, int transfers, int length) {
        assertThat(client.call("MGET ann bob")).as("ann's money and bob's, after %d bytes of the log", length).isEqualTo(
                Reply.array(Reply.bulk(String.valueOf(100 - 10 * transfers)), Reply.bulk(String.valueOf(10 * transfers))));
    }

    @Test
    void aServerThatMayNotCutDoesNotStart() {
        LosingDisk left = torn(disk.contents().get(FILE).length() - 5);
        Bytes before = left.contents().get(FILE);
        TestServer server = start(left, "--aof-load-truncated", "no");
        assertThat(lives(server)).as("it lives").isFalse();
        assertThatThrownBy(server::close).hasMessage("the server's loop died");
        assertThat(left.contents().get(FILE)).isEqualTo(before);
    }

    @Test
    void nonsenseInTheMiddleIsRefusedWithItsPlace() {
        String whole = disk.contents().get(FILE).toLatin1();
        int place = whole.lastIndexOf(BEGINS) + 2;
        LosingDisk left = disk.kill();
        byte[] harmed = (whole.substring(0, place) + "\0\0\0\0" + whole.substring(place))
                .getBytes(StandardCharsets.ISO_8859_1);
        left.put(FILE, harmed);
        TestServer server = start(left);
        assertThat(lives(server)).as("it lives").isFalse();
        assertThatThrownBy(server::close).rootCause().hasMessageContaining("at offset " + place + ":");
        assertThat(left.contents().get(FILE)).isEqualTo(Bytes.owning(harmed));
    }
}
