package readis.client;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;

/// `--pipe`: mass insertion. Sends the standard input unparsed, except for a leading byte-order mark, and counts the replies
/// (Redis: `pipeMode`).
///
///     input --> sender thread --> server --> receiver thread --> counters <-- main thread: progress, timeout
///
/// Sending and receiving overlap, so neither side has to buffer the input or the replies. The number of commands is unknown,
/// so the input is followed by an ECHO of a random marker, whose reply is the last one.
final class PipeMode implements Mode {

    private static final int CHUNK_SIZE = 64 * 1024;
    private static final long CHECK_INTERVAL_MS = 100;
    private static final String UNREADABLE = "Error reading from stdin";

    private final InputStream input;
    private final Duration timeout;
    private final String marker = UUID.randomUUID().toString();
    private final CompletableFuture<Void> lastReply = new CompletableFuture<>();
    private final AtomicLong sentBytes = new AtomicLong();
    private final AtomicLong replies = new AtomicLong();
    private final AtomicLong errors = new AtomicLong();
    private volatile boolean isInputSent;

    /// @param timeout the longest wait for a reply once the input is sent; zero for no limit
    PipeMode(InputStream input, Duration timeout) {
        this.input = input;
        this.timeout = timeout;
    }

    @Override
    public int run(Session session, Progress progress) {
        Thread.ofPlatform().name("pipe-sender").daemon().start(() -> send(session.connection(), progress));
        Thread.ofPlatform().name("pipe-receiver").daemon().start(() -> receive(session.connection(), progress));
        if (awaitLastReply(progress)) {
            progress.showLine("Last reply received from server.");
        } else {
            progress.printLine("No replies for " + timeout.toSeconds() + " seconds: exiting.");
            errors.incrementAndGet();
        }
        progress.showLine("errors: " + errors + ", replies: " + replies);
        return errors.get() == 0 ? 0 : 1;
    }

    private void send(SocketConnection connection, Progress progress) {
        try {
            write(connection, ByteBuffer.wrap(readStart().lend()));
            byte[] chunk = new byte[CHUNK_SIZE];
            for (int length = read(chunk); length >= 0; length = read(chunk)) {
                write(connection, ByteBuffer.wrap(chunk, 0, length));
            }
            progress.showLine("All data transferred. Waiting for the last reply...");
            isInputSent = true;
            // Ends an inline command on a last line without a newline. The server ignores an empty line.
            connection.write(ByteBuffer.wrap(new byte[] {'\r', '\n'}));
            connection.send(List.of(Request.of("ECHO", marker)));
        } catch (IOException lost) {
            // The receiver reports it, after any error reply that explains it.
        } catch (RuntimeException failure) {
            lastReply.completeExceptionally(failure);
        }
    }

    private void write(SocketConnection connection, ByteBuffer bytes) throws IOException {
        connection.write(bytes);
        sentBytes.addAndGet(bytes.limit());
    }

    private Bytes readStart() {
        try {
            return CommandInput.readStart(input);
        } catch (IOException unreadable) {
            throw new Failure(UNREADABLE, unreadable);
        }
    }

    private int read(byte[] chunk) {
        try {
            return input.read(chunk);
        } catch (IOException unreadable) {
            throw new Failure(UNREADABLE, unreadable);
        }
    }

    private void receive(SocketConnection connection, Progress progress) {
        try {
            Reply last = Reply.bulk(marker);
            for (Reply reply = connection.receive(); !reply.equals(last); reply = connection.receive()) {
                if (reply instanceof Reply.Error(Bytes text)) {
                    progress.printLine(text.toString());
                    errors.incrementAndGet();
                }
                replies.incrementAndGet();
            }
            lastReply.complete(null);
        } catch (IOException | RuntimeException | OutOfMemoryError failure) {
            lastReply.completeExceptionally(
                    new Failure("Error after " + replies + " replies from the server: " + failure.getMessage()));
        }
    }

    /// Returns false after the timeout.
    private boolean awaitLastReply(Progress progress) {
        long seenReplies = 0;
        long silentSince = System.nanoTime();
        while (!hasLastReply()) {
            progress.update("%,d bytes sent, %,d replies, %,d errors", sentBytes.get(), replies.get(), errors.get());
            if (!isInputSent || replies.get() != seenReplies) {
                seenReplies = replies.get();
                silentSince = System.nanoTime();
            } else if (!timeout.isZero() && System.nanoTime() - silentSince > timeout.toNanos()) {
                return false;
            }
        }
        return true;
    }

    private boolean hasLastReply() {
        try {
            lastReply.get(CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException notYet) {
            return false;
        } catch (ExecutionException failed) {
            throw (RuntimeException) failed.getCause();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new Failure("Interrupted");
        }
    }
}
