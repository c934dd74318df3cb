package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.protocol.Reply;

/// A replica with a heap of 256 MB frees what a full sync replaces, and copies no large value. The test is its master.
@Tag("ci")
class ReplicaMemoryTest {

    private static final int MEGABYTE = 1 << 20;
    private static final String HANDSHAKE = "+PONG\r\n+OK\r\n+OK\r\n+FULLRESYNC " + "a".repeat(40) + " 0\r\n";

    private ServerProcess replica;
    private Path file;

    @BeforeEach
    void start(@TempDir Path directory) {
        replica = new ServerProcess(ServerProcess.Kind.READIS, directory, "--rdbcompression", "no",
                "--repl-diskless-load", "swapdb", "--dir", directory.toString());
        file = directory.resolve("dump.rdb");
    }

    @AfterEach
    void stop() {
        replica.close();
    }

    @Test
    void onlyOneDataSetRemainsHoweverALoadEnds() throws IOException {
        replica.call("DEBUG POPULATE 6000 key 10000");
        byte[] whole = snapshot();
        byte[] corrupt = whole.clone();
        corrupt[corrupt.length - 1]++;
        long limit = heap() + 15L * MEGABYTE;

        syncWith(whole.length, whole, "Finished with success").close();
        assertThat(heap()).as("after a swap").isLessThan(limit);

        syncWith(whole.length, corrupt, "Wrong RDB checksum").close();
        assertThat(heap()).as("after a corrupt snapshot").isLessThan(limit);

        syncWith(whole.length, Arrays.copyOf(whole, whole.length - 100), "").close();
        awaitLog("the transfer from the master ended early");
        assertThat(heap()).as("after a broken link").isLessThan(limit);
        assertThat(replica.call("DBSIZE")).isEqualTo(Reply.integer(6000));
    }

    @Test
    void aValueOfHalfTheHeapIsAppliedEvenAfterAPause() throws IOException {
        byte[] empty = snapshot();
        try (Socket link = syncWith(empty.length, empty, "Finished with success")) {
            replica.call("CLIENT PAUSE 600000 WRITE");
            int length = 130 * MEGABYTE;
            send(link, "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$" + length + "\r\n");
            link.getOutputStream().write(new byte[length]);
            send(link, "\r\n");
            replica.await("the write waits", () -> replica.call("CLIENT LIST").toString().contains("flags=Mb"));
            replica.call("CLIENT UNPAUSE");

            replica.await("it is applied", () -> replica.call("STRLEN k").equals(Reply.integer(length)));
        }
    }

    /// The received bytes and the value exist side by side, as the value and the backlog do on the master.
    @Test
    void aDisklessLoadHoldsALargeValueAtMostTwice() throws IOException {
        replica.call("DEBUG POPULATE 1 key " + 80 * MEGABYTE);
        byte[] snapshot = snapshot();
        replica.call("FLUSHALL");

        syncWith(snapshot.length, snapshot, "Finished with success").close();

        assertThat(replica.call("STRLEN key:0")).isEqualTo(Reply.integer(80L * MEGABYTE));
    }

    private byte[] snapshot() throws IOException {
        replica.call("SAVE");
        return Files.readAllBytes(file);
    }

    /// Answers the handshake, sends `bytes` of a snapshot, and waits for `outcome` in the log.
    private Socket syncWith(int length, byte[] bytes, String outcome) throws IOException {
        try (ServerSocket master = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(replica.call("REPLICAOF 127.0.0.1 " + master.getLocalPort())).isEqualTo(Reply.OK);
            Socket link = master.accept();
            send(link, HANDSHAKE + "$" + length + "\r\n");
            link.getOutputStream().write(bytes);
            awaitLog(outcome);
            return link;
        }
    }

    private static void send(Socket link, String text) throws IOException {
        link.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }

    private void awaitLog(String text) {
        replica.await(text, () -> replica.log().contains(text));
    }

    /// The heap in use after a collection.
    private long heap() {
        replica.call("MEMORY PURGE");
        String info = ((Reply.Bulk) replica.call("INFO memory")).value().toString();
        return Long.parseLong(info.replaceAll("(?s).*java_heap_used:(\\d+).*", "$1"));
    }
}
