package readis.server.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.server.SteppedServer;

/// What one client can make the server read and compute before the others get their turn.
class BackPressureProperties {

    private static final int KB = 1024;
    private static final int MB = 1024 * KB;

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SRV-39")
    void aWaitingClientIsReadOnlyALittle(@ForAll boolean isBlocked, @ForAll boolean hasLargeSocket) {
        SteppedServer server = SteppedServer.started();
        SocketClient client = server.dial();
        client.toServer.window(hasLargeSocket ? MB : 4 * KB);
        client.ask(isBlocked ? "BLPOP empty 1" : "CLIENT PAUSE 1000");

        assertThat(client.ask(repeated(40, "APPEND k " + "x".repeat(10_000)))).isEmpty();

        assertThat(server.statistics.bytesRead).as("bytes read from a waiting client").isBetween(64L * KB, 129L * KB);
        assertThat(client.client().connection().awaited()).isEmpty();
        assertThat(server.clients.bufferBytes()).isGreaterThanOrEqualTo(64L * KB);
        server.settleAfter(1000);
        assertThat(client.takeReplies()).endsWith(
                IntStream.rangeClosed(1, 40).mapToObj(appended -> "" + appended * 10_000).toArray(String[]::new));
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SRV-39")
    void aTurnEndsAfterAMegabyteOfReplies(@ForAll @IntRange(min = 1, max = 4) int repliesPerTurn) {
        SteppedServer server = SteppedServer.started();
        SocketClient greedy = server.dial();
        SocketClient other = server.dial();
        other.ask("SETRANGE large " + MB / repliesPerTurn + " x");
        greedy.fromServer.window(0);
        greedy.send(repeated(2 * repliesPerTurn + 1, "GET large"));

        for (int turn = 1; turn <= 2; turn++) {
            long before = server.statistics.commandsProcessed;
            other.send("ECHO served");
            server.round();
            other.transfer();

            assertThat(other.takeReplies()).containsExactly("served");
            assertThat(server.statistics.commandsProcessed - before).isEqualTo(repliesPerTurn + 1);
            assertThat(server.connections.hasWork())
                    .as("whether the requests that a client's turn left unanswered are kept for its next turn").isTrue();
            assertThat(greedy.client().connection().awaited()).isEqualTo("w");
        }
        server.settle();
        assertThat(greedy.client().connection().awaited()).isEqualTo("rw");
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SRV-39")
    void whatARequestSendsToOthersCountsTowardsItsTurn(@ForAll @IntRange(min = 1, max = 2) int messagesPerTurn) {
        SteppedServer server = SteppedServer.started();
        int subscribers = 200;
        for (int i = 0; i < subscribers; i++) {
            server.dial().ask("SUBSCRIBE news");
        }
        // The server's heap has 1 GB, so the first 32 MB of a round do not count.
        String publish = "PUBLISH news " + "x".repeat((32 + 1) * MB / subscribers / messagesPerTurn);
        SocketClient publisher = server.dial();
        publisher.toServer.window(MB);

        for (int burst = 1; burst <= 2; burst++) {
            publisher.send(repeated(messagesPerTurn + 1, publish));
            long before = server.statistics.commandsProcessed;
            server.round();
            assertThat(server.statistics.commandsProcessed - before).isEqualTo(messagesPerTurn);
            server.settle();
        }
    }

    @Example
    @Law("SRV-39")
    void aFewMegabytesForOthersDoNotEndATurn() {
        SteppedServer server = SteppedServer.started();
        for (int i = 0; i < 200; i++) {
            server.dial().ask("SUBSCRIBE news");
        }
        SocketClient publisher = server.dial();
        publisher.toServer.window(MB);
        publisher.send(repeated(16, "PUBLISH news " + "x".repeat(1000)));

        long before = server.statistics.commandsProcessed;
        server.round();
        assertThat(server.statistics.commandsProcessed - before).isEqualTo(16);
    }

    @Example
    @Law("SRV-39")
    void afterAMegabyteOfInputEachFurtherClientGetsOneRead() {
        SteppedServer server = SteppedServer.started();
        for (SocketClient client : List.of(server.dial(), server.dial())) {
            client.toServer.window(3 * MB);
            client.send("SET k " + "x".repeat(2 * MB));
        }
        for (int round = 1; round <= 2; round++) {
            server.round();
            assertThat(server.statistics.bytesRead).isEqualTo(round * (MB + 64L * KB));
        }
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SRV-10")
    void atShutdownAReaderGetsEveryComputedReply(@ForAll @IntRange(max = 3) int requests, @ForAll boolean hasSmallSocket,
            @ForAll boolean keepsSending) throws IOException {
        SteppedServer server = SteppedServer.started();
        SocketClient client = server.dial();
        client.fromServer.window(0);
        client.ask(repeated(requests, "ECHO computed"));
        server.connect().send("SHUTDOWN NOSAVE");
        client.ask(repeated(keepsSending ? 2 : 0, "SET too late"));
        server.advance(2000);
        client.fromServer.window(hasSmallSocket ? 3 : KB);
        long start = server.time.nanoTime();

        server.loop().end();

        client.transfer();
        assertThat(client.takeReplies()).containsExactly(repeated(requests, "computed"));
        assertThat(client.isDisconnected()).isTrue();
        assertThat(Duration.ofNanos(server.time.nanoTime() - start)).isLessThan(Duration.ofMillis(100));
    }

    @Example
    void shutdownWaitsForAStalledReaderUntilItsTimeout() throws IOException {
        SteppedServer server = SteppedServer.started();
        SocketClient stalled = server.dial();
        stalled.fromServer.window(0);
        stalled.ask("ECHO unread");
        server.loop().end();
        assertThat(Duration.ofNanos(server.time.nanoTime())).hasSeconds(1);
        assertThat(server.host.openSockets()).isEmpty();
    }

    /// Its last reply may still be in transit, and closing the socket could reset the connection.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    void shutdownWaitsForARecentlyActiveClientToClose(@ForAll boolean isRecent) throws IOException {
        SteppedServer server = SteppedServer.started();
        server.dial().ask("ECHO read");
        server.advance(isRecent ? 999 : 1000);
        long start = server.time.nanoTime();
        server.loop().end();
        assertThat(server.time.nanoTime() > start).isEqualTo(isRecent);
    }

    private static String[] repeated(int times, String line) {
        return Collections.nCopies(times, line).toArray(String[]::new);
    }
}
