package readis.server.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.server.SteppedServer;
import readis.server.client.Client;
import readis.server.client.ClientConnection;
import readis.server.client.ClientType;

/// `client-output-buffer-limit`, for a client whose socket is full.
class OutputLimitProperties {

    private static final int EXEMPT = 16 * 1024;
    private static final int HARD = 3;
    private static final int SOFT = 1;

    enum Step { ONE_MORE_BYTE, FILL_THE_EXEMPT_PART, READ_ALL, HALF_A_SECOND, A_MILLISECOND }

    /// The limits are a few bytes, so that every boundary is hit.
    @Property(tries = 200)
    @Law("SRV-9")
    @StatisticsReport(onFailureOnly = true)
    void aSlowReaderIsClosedExactlyAtItsLimits(@ForAll("steps") List<Step> steps) {
        SteppedServer server = SteppedServer.started();
        server.set("client-output-buffer-limit", "normal %s %s 1".formatted(HARD, SOFT));
        SocketClient client = server.dial();
        ClientConnection connection = client.client().connection();
        long buffered = 0;
        long read = 0;
        long aboveSoftFor = 0;
        for (Step step : steps) {
            int bytes = step == Step.ONE_MORE_BYTE ? 1 : step == Step.FILL_THE_EXEMPT_PART && buffered == 0 ? EXEMPT + 1 : 0;
            long millis = step == Step.HALF_A_SECOND ? 500 : step == Step.A_MILLISECOND ? 1 : 0;
            client.fromServer.window(step == Step.READ_ALL ? 2 * EXEMPT : 0);
            connection.push(new byte[bytes]);
            server.settleAfter(millis);
            server.tick();
            server.settle();

            read += step == Step.READ_ALL ? buffered : 0;
            buffered = step == Step.READ_ALL ? 0 : buffered + bytes;
            aboveSoftFor = buffered - EXEMPT > SOFT ? aboveSoftFor + millis : 0;
            assertThat(client.bytesReceived()).isEqualTo(read);
            assertThat(client.isDisconnected()).isEqualTo(buffered - EXEMPT > HARD || aboveSoftFor > 1000);
            if (client.isDisconnected()) {
                break;
            }
        }
        Statistics.label("closed by").collect(!client.isDisconnected() ? "neither" : aboveSoftFor > 1000 ? "soft" : "hard")
                .coverage(coverage -> List.of("soft", "hard").forEach(limit -> coverage.check(limit).count(n -> n > 3)));
    }

    @Provide
    Arbitrary<List<Step>> steps() {
        return Arbitraries.frequency(Tuple.of(4, Step.ONE_MORE_BYTE), Tuple.of(6, Step.FILL_THE_EXEMPT_PART),
                Tuple.of(1, Step.READ_ALL), Tuple.of(5, Step.HALF_A_SECOND), Tuple.of(1, Step.A_MILLISECOND))
                .list().ofMinSize(15).ofMaxSize(30);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SRV-9")
    void theReplyThatExceedsTheLimitEndsThePipeline(@ForAll @IntRange(min = 1, max = 4) int requests) {
        SteppedServer server = SteppedServer.started();
        server.set("client-output-buffer-limit", "normal 10000 0 0");
        SocketClient client = server.dial();
        client.ask("SETRANGE large 9999 x");
        long before = server.statistics.commandsProcessed;

        List<String> replies = client.ask(Collections.nCopies(requests, "GET large").toArray(String[]::new));

        assertThat(client.isDisconnected()).isEqualTo(requests >= 3);
        assertThat(replies).hasSize(requests >= 3 ? 0 : requests);
        assertThat(server.statistics.commandsProcessed - before).isEqualTo(Math.min(requests, 3));
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SRV-9")
    void eachTypeOfClientHasItsOwnLimit(@ForAll("types") String limited, @ForAll("types") String type) {
        SteppedServer server = SteppedServer.started();
        server.set("client-output-buffer-limit", limited + " 1 0 0");
        server.set("repl-backlog-size", "1");
        SocketClient client = server.dial();
        client.ask(type.equals("pubsub") ? "SUBSCRIBE news" : "ECHO hello");
        client.client().state().servesAs(type.equals("replica") ? ClientType.REPLICA : ClientType.NORMAL);

        client.client().connection().push(new byte[EXEMPT + 2]);
        server.settle();

        assertThat(client.isDisconnected()).isEqualTo(type.equals(limited));
    }

    @Provide
    Arbitrary<String> types() {
        return Arbitraries.of("normal", "replica", "pubsub");
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SRV-9")
    void aReplicaMayLagByTheLargerOfItsLimitAndTheBacklog(@ForAll @IntRange(min = 1, max = 3) int backlog,
            @ForAll @IntRange(min = 1, max = 4) int lag) {
        SteppedServer server = SteppedServer.started();
        server.set("client-output-buffer-limit", "replica 2 0 0");
        server.set("repl-backlog-size", "" + backlog);
        Client replica = server.dial().client();
        replica.state().servesAs(ClientType.REPLICA);
        replica.connection().streams(() -> { }, () -> { }, () -> lag);

        replica.connection().push(new byte[2 * EXEMPT]);

        assertThat(replica.connection().isOverLimit()).isEqualTo(lag > Math.max(2, backlog));
    }

    @Example
    void replicationLearnsOfInputAndOfADrainedBuffer() {
        SteppedServer server = SteppedServer.started();
        SocketClient replica = server.dial();
        Set<String> events = new HashSet<>();
        replica.client().state().servesAs(ClientType.REPLICA);
        replica.client().connection().streams(() -> events.add("input"), () -> events.add("drained"), () -> 0);
        replica.fromServer.window(0);
        replica.client().connection().push(new byte[100]);
        replica.sendBytes("\n");
        server.settle();
        assertThat(events).containsExactly("input");

        replica.fromServer.window(100);
        server.settle();
        assertThat(events).containsOnly("input", "drained");
        assertThat(server.statistics.replicationBytesWritten).isEqualTo(100);
    }

    @Example
    void allBuffersTogetherAreLimitedByMaxmemoryClients() {
        SteppedServer server = SteppedServer.started();
        server.set("maxmemory-clients", "200kb");
        SocketClient stalled = server.dial();
        stalled.fromServer.window(0);
        stalled.ask("SETRANGE large 300000 x", "GET large");
        assertThat(stalled.isDisconnected()).isTrue();
        assertThat(server.clients.bufferBytes()).isZero();
    }

    @Example
    void thePeakOfTheOutputIsRememberedForFiveSeconds() {
        SteppedServer server = SteppedServer.started();
        SocketClient client = server.dial();
        client.ask("ECHO 0123456789");
        server.advance(5000);
        client.ask("INCR n");
        assertThat(client.client().connection().buffers().peak()).isEqualTo("$10\r\n0123456789\r\n".length());
        server.advance(1);
        client.ask("INCR n");
        assertThat(client.client().connection().buffers().peak()).isEqualTo(":2\r\n".length());
    }
}
