package readis.client;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import readis.protocol.Reply;

/// Prints the messages that arrive while the REPL's thread waits for the keyboard.
///
/// A second thread borrows the connection for that time. It polls, because a blocking read could be cancelled only by
/// closing the socket. A slow terminal slows the polling, so messages never pile up in the client.
///
/// @param printer takes whole lines
record MessageWatcher(ReplConnection connection, ReplyFormatter form, Consumer<String> printer) {

    /// Too short for a person to notice.
    private static final long POLL_INTERVAL_MS = 20;
    /// The editor redraws its line after each batch, and gets its turn between two.
    private static final int BATCH_CHARACTERS = 64 * 1024;

    /// Watches while `reading` runs, which must not use the connection. The second thread has ended on return.
    <T> T during(Supplier<T> reading) {
        printArrived();
        try (ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor()) {
            Object _ = thread.scheduleWithFixedDelay(this::printArrived, POLL_INTERVAL_MS, POLL_INTERVAL_MS,
                    TimeUnit.MILLISECONDS);
            return reading.get();
        }
    }

    private void printArrived() {
        boolean wasSubscribed = connection.isSubscribed();
        StringBuilder batch = new StringBuilder();
        try {
            fill(batch);
        } catch (IOException lost) {
            // The next command reconnects. Only a subscriber misses something until then.
            if (wasSubscribed) {
                batch.append("Error: %s. Subscribe again to receive messages.\n".formatted(lost.getMessage()));
            }
        }
        if (!batch.isEmpty()) {
            printer.accept(batch.toString());
        }
    }

    private void fill(StringBuilder batch) throws IOException {
        while (batch.length() < BATCH_CHARACTERS) {
            Optional<Reply> push = connection.pollMessage();
            if (push.isEmpty()) {
                return;
            }
            batch.append(form.format(push.get()));
        }
    }
}
