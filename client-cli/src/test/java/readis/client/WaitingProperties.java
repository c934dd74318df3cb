package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import readis.build.Await;
import readis.client.LoopbackServer.Script;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.RespClient;

/// When the client waits, and what it notices meanwhile. No property here has an upper limit on time.
class WaitingProperties {

    /// What `--pipe` waits for without a limit.
    enum Delay { INPUT, REPLY_WITH_TIMEOUT_0 }

    @Property
    @Law("CLI-14")
    void theIntervalSeparatesTwoRequests(@ForAll("repeatingTasks") String task) throws IOException {
        List<Long> arrivals = new CopyOnWriteArrayList<>();
        Script twoPages = _ -> {
            arrivals.add(System.nanoTime());
            return List.of(Reply.array(Reply.bulk(arrivals.size() == 1 ? "1" : "0"), Reply.EMPTY_ARRAY));
        };
        LoopbackServer.run(twoPages, "GET a\nGET b\n", Inputs.words("-i 0.03 " + task));
        assertThat(Duration.ofNanos(arrivals.get(1) - arrivals.get(0))).isGreaterThanOrEqualTo(Duration.ofMillis(30));
    }

    /// The mode updates its progress before each check of the timeout, so the third update shows that two have passed.
    @Property
    @Law("CLI-15")
    void aPipeDoesNotGiveUpEarly(@ForAll Delay delay) throws IOException {
        CompletableFuture<Void> thirdUpdate = new CompletableFuture<>();
        InputStream input = delay == Delay.INPUT ? endingAfter(thirdUpdate) : InputStream.nullInputStream();
        Script late = request -> thirdUpdate.thenApply(_ -> LoopbackServer.acceptAll(request)).join();
        try (LoopbackServer server = new LoopbackServer(late); Session session = new Session(server.connect())) {
            new PipeMode(input, Duration.ofNanos(delay == Delay.INPUT ? 1 : 0)).run(session, atEachUpdate(number -> {
                if (number == 3) {
                    thirdUpdate.complete(null);
                }
            }));
            assertThat(thirdUpdate).isDone();
        } finally {
            thirdUpdate.complete(null);
        }
    }

    /// Replies arrive just before the first checks of the timeout, and then no more. The checks are 100 ms apart.
    @Property
    @Law("CLI-15")
    void aPipesTimeoutCountsFromTheLatestReply(@ForAll @IntRange(min = 1, max = 3) int checks) throws IOException {
        Duration timeout = Duration.ofMillis(150);
        Phaser delivery = new Phaser(2);
        AtomicLong latestReply = new AtomicLong();
        Progress progress = atEachUpdate(number -> {
            if (number <= checks) {
                latestReply.set(System.nanoTime());
                // When the client reads the second reply, it has counted the first.
                delivery.arriveAndAwaitAdvance();
                delivery.arriveAndAwaitAdvance();
            }
        });
        try (LoopbackServer silent = new LoopbackServer(_ -> List.of());
                SocketChannel channel = SocketChannel.open(silent.address())) {
            Session session = new Session(new SocketConnection(channel, oneReplyPerPhase(delivery), channel));
            new PipeMode(InputStream.nullInputStream(), timeout).run(session, progress);
            assertThat(Duration.ofNanos(System.nanoTime() - latestReply.get())).isGreaterThanOrEqualTo(timeout);
        } finally {
            delivery.forceTermination();
        }
    }

    @Property
    @Law("CLI-9")
    void anIdleSocketYieldsItsMessageAndThenItsEnd(@ForAll("messageSizes") int size) throws IOException {
        Reply message = new Reply.Push(List.of(Reply.bulk("x".repeat(size))));
        List<Reply> polled = new ArrayList<>();
        try (LoopbackServer server = new LoopbackServer(_ -> List.of(message, LoopbackServer.HANG_UP));
                Connection connection = server.connect()) {
            connection.send(Request.of("SUBSCRIBE", "a"));
            Await.await(() -> pollFindsTheEnd(connection, polled));
        }
        assertThat(polled).containsExactly(message);
    }

    private static boolean pollFindsTheEnd(Connection connection, List<Reply> polled) {
        try {
            connection.poll().ifPresent(polled::add);
            return false;
        } catch (IOException closed) {
            return true;
        }
    }

    private static InputStream endingAfter(CompletableFuture<Void> event) {
        return new InputStream() {
            @Override
            public int read() {
                event.join();
                return -1;
            }

            @Override
            public int read(byte[] buffer, int offset, int length) {
                return read();
            }
        };
    }

    private static RespClient.Input oneReplyPerPhase(Phaser delivery) {
        byte[] reply = "+OK\r\n".getBytes(StandardCharsets.US_ASCII);
        return buffer -> {
            delivery.arriveAndAwaitAdvance();
            buffer.put(reply);
            return delivery.isTerminated() ? -1 : reply.length;
        };
    }

    /// Gives `action` the number of each update, from 1. [Progress] reads its clock once at the start, and at each update.
    private static Progress atEachUpdate(IntConsumer action) {
        AtomicInteger readings = new AtomicInteger();
        PrintStream ignored = new PrintStream(OutputStream.nullOutputStream());
        return new Progress(new Screen(ignored, ignored), true, () -> {
            int number = readings.getAndIncrement();
            if (number > 0) {
                action.accept(number);
            }
            return 0;
        });
    }

    /// The empty task runs the lines of the standard input.
    @Provide
    Arbitrary<String> repeatingTasks() {
        return Arbitraries.of("", "-r 2 GET k", "--scan");
    }

    /// The last takes several reads.
    @Provide
    Arbitrary<Integer> messageSizes() {
        return Arbitraries.of(0, 100, 100_000);
    }
}
