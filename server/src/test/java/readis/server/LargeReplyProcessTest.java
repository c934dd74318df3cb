package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.protocol.Reply;

/// Replies above a quarter of the heap, which is the default limit for the buffers of all clients.
@Tag("ci")
@Tag("slow")
class LargeReplyProcessTest {

    /// Together they take a third of the heap of a [ServerProcess].
    private static final int ELEMENTS = 9000;
    private static final String ELEMENT = "x".repeat(10_000);

    @AutoClose
    private final ServerProcess server;
    @AutoClose
    private final WireClient client;

    LargeReplyProcessTest(@TempDir Path folder) {
        server = new ServerProcess(ServerProcess.Kind.READIS, folder);
        client = WireClient.to(server.port());
        for (int i = 0; i < ELEMENTS; i++) {
            client.call("RPUSH jobs " + ELEMENT);
        }
    }

    @Test
    void aLateReaderGetsWhatItHasPoppedAndOthersAreStillEvicted() {
        client.send("LPOP jobs " + ELEMENTS + "\r\n");
        server.await("the pop has run", () -> server.call("LLEN jobs").equals(Reply.integer(0)));
        server.call("SET k " + ELEMENT);
        try (WireClient stalled = WireClient.to(server.port())) {
            stalled.send("MGET" + " k".repeat(ELEMENTS) + "\r\n");
            awaitEviction();
        }

        assertThat(((Reply.Array) client.reply()).items()).hasSize(ELEMENTS);
    }

    /// GETEX counts as a write, but frees nothing.
    @Test
    void unreadRepliesToWritesCannotExhaustTheHeap() {
        server.call("DEL jobs");
        server.call("SETRANGE k 9999999 x");
        List<WireClient> stalled = new ArrayList<>();
        try {
            for (int i = 0; i < 40; i++) {
                stalled.add(WireClient.to(server.port()));
                stalled.getLast().send("GETEX k\r\n");
                server.call("PING");
            }
            awaitEviction();
            assertThat(server.call("STRLEN k")).isEqualTo(Reply.integer(10_000_000));
        } finally {
            stalled.forEach(WireClient::close);
        }
    }

    private void awaitEviction() {
        server.await("a client is evicted", () -> server.log().contains("Evicting client"));
    }
}
