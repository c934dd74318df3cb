package readis.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.BeforeTry;
import readis.laws.Law;
import readis.server.SteppedServer;

/// Without `maxmemory-clients`, the reply to a write may exceed the limit. The heap has 4 MB, so the limit is 1 MB.
class SparedReplyProperties {

    private static final long MB = 1 << 20;

    private SteppedServer server;
    private ClientEviction eviction;
    private long usedMemory;

    @BeforeTry
    void start() {
        server = SteppedServer.started();
        usedMemory = 0;
        eviction = new ClientEviction(server.clients, server.time, () -> 0, () -> usedMemory, 4 * MB);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SRV-36")
    void aWritesReplyIsSparedWhileItsClientIsActiveAndTheHeapHasRoom(@ForAll boolean isActive, @ForAll boolean hasRoom,
            @ForAll boolean hasSetting) {
        TestClient client = server.connect();
        leaveUnread(client, "LPOP k", 2 * MB);
        server.advance(isActive ? 29_999 : 30_000);
        usedMemory = hasRoom ? 3 * MB : 3 * MB + 1;
        eviction.directives().getFirst().set(hasSetting ? "1mb" : "0");

        eviction.evictIfNeeded();

        assertThat(client.isClosed()).as("whether the client is closed").isEqualTo(!isActive || !hasRoom || hasSetting);
    }

    @Example
    @Law("SRV-36")
    void onlyACommandThatMayWriteCounts() {
        TestClient client = server.connect();
        for (String line : List.of("LPOP k", "PUBLISH c m", "EXEC", "GET k")) {
            leaveUnread(client, line, 2 * MB);

            eviction.evictIfNeeded();

            assertThat(client.isClosed()).as("whether %s closes the client", line).isEqualTo(line.equals("GET k"));
        }
    }

    @Example
    @Law("SRV-36")
    void onlyTheLargestReplyIsSpared() {
        List<TestClient> clients = List.of(server.connect(), server.connect());
        leaveUnread(clients.getFirst(), "LPOP k", 3 * MB);
        leaveUnread(clients.getLast(), "LPOP k", 2 * MB);

        eviction.evictIfNeeded();

        assertThat(clients).map(TestClient::isClosed).containsExactly(false, true);
    }

    @Example
    void aSocketCountsTheRepliesToWritesUntilTheyAreRead() {
        server.run("SETRANGE k 99999 x");
        server.dial().send("GET k", "GETDEL k");
        Client client = server.clients.all().iterator().next();

        server.round();
        assertThat(client.pendingWriteReplies()).isEqualTo("$100000\r\n\r\n".length() + 100_000);

        server.settle();
        assertThat(client.pendingWriteReplies()).isLessThanOrEqualTo(ClientBuffers.OWN);
    }

    /// The reply goes into an empty buffer.
    private void leaveUnread(TestClient client, String line, long bytes) {
        client.send(line);
        client.client().countReply(0, bytes);
        server.clients.weigh(client.client(), new ClientBuffers(0, 0, 0, 0, 0, bytes, bytes, bytes));
    }
}
