package readis.server;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.protocol.Request;

/// Memory limits for client buffers.
class ClientEvictionTest {

    private static final String LARGE = "x".repeat(100_000);

    @Test
    void aClientMayWriteAWholePipelineBeforeItReads() {
        try (TestServer server = TestServer.start(); WireClient client = server.connect()) {
            for (int i = 0; i < 418; i++) {
                client.send(Request.of("SET", "k" + i, LARGE));
                client.send(Request.of("GET", "k" + i));
            }
            for (int i = 0; i < 418; i++) {
                assertThat(client.reply()).isEqualTo(Reply.OK);
                assertThat(client.reply()).isEqualTo(Reply.bulk(LARGE));
            }
        }
    }

    @Test
    void theLargestClientGoesFirst() {
        try (TestServer server = TestServer.start("--maxmemory-clients", "3mb"); WireClient small = server.connect();
                WireClient large = server.connect()) {
            small.call("CLIENT SETNAME small");
            large.call("CLIENT SETNAME large");
            large.call(Request.of("SET", "k", LARGE));
            large.send("GET k\r\n".repeat(1000));
            awaitInfo(small, "evicted_clients:1\r\n");
            assertThat(text(small.call("CLIENT LIST"))).contains("name=small").doesNotContain("name=large");
        }
    }

    @Test
    void aProtectedClientStays() {
        try (TestServer server = TestServer.start("--maxmemory-clients", "1mb"); WireClient large = server.connect()) {
            large.call("CLIENT NO-EVICT ON");
            large.call(Request.of("SET", "k", LARGE));
            large.send("GET k\r\n".repeat(100));
            for (int i = 0; i < 100; i++) {
                assertThat(large.reply()).isEqualTo(Reply.bulk(LARGE));
            }
        }
    }

    private static void awaitInfo(WireClient client, String line) {
        Pattern wanted = Pattern.compile(Pattern.quote(line));
        await(() -> wanted.matcher(text(client.call("INFO stats"))).find());
    }

    private static String text(Reply reply) {
        return reply instanceof Reply.Verbatim verbatim ? verbatim.text().toString()
                : ((Reply.Bulk) reply).value().toString();
    }
}
