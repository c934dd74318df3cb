package readis.server.check;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// A replica's end of the replication stream. Its thread counts the offset and answers GETACK while the checker waits for
/// something else, such as the reply to WAIT. It queues every other command except PING and SELECT, which are optional.
final class ReplicaStream {

    private final Link link;
    private final Duration timeout;
    private final Consumer<Long> onAck;
    private final BlockingQueue<Received> commands = new ArrayBlockingQueue<>(8);
    private final CompletableFuture<Long> finalOffset = new CompletableFuture<>();
    private final Thread reader;
    private volatile boolean isBehind;
    /// What the replica has received and acknowledged, for other threads to read.
    private volatile String status;
    private long offset;
    private long acknowledged;
    private boolean wasAsked;

    ReplicaStream(Link link, long offset, Duration timeout, Consumer<Long> onAck) {
        this.link = link;
        this.offset = offset;
        this.timeout = timeout;
        this.onAck = onAck;
        acknowledged = offset;
        updateStatus();
        reader = Thread.ofPlatform().daemon().start(this::follow);
    }

    private void follow() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                if (link.hasInput(Deadline.after(timeout)) || link.hasEnded()) {
                    // Gives up on an incomplete command before the waiting step does, so that the step can show its bytes.
                    handle(link.receive(Deadline.after(timeout.dividedBy(2))));
                }
            }
        } catch (InterruptedException | StageFailure stopped) {
            // The stage is over, or the master does not read ACKs, which the reply to WAIT will show.
        } finally {
            finalOffset.complete(offset);
        }
    }

    private void handle(Received command) throws InterruptedException {
        long before = offset;
        offset += command.isComplete() ? command.bytes().length() : 0;
        boolean isGetAck = command.isCommand("REPLCONF", "GETACK");
        if (isGetAck) {
            wasAsked = true;
            acknowledged = isBehind ? acknowledged : before;
        }
        updateStatus();
        if (isGetAck) {
            onAck.accept(acknowledged);
            link.send(Resp.encode(List.of("REPLCONF", "ACK", String.valueOf(acknowledged))), Deadline.after(timeout));
        } else if (!command.isCommand("PING") && !command.isCommand("SELECT", "0")) {
            // Decoded arrays take many times the memory of their bytes.
            commands.put(command.bytes().length() > 4096 ? Received.incomplete(command.bytes(), "it is too long") : command);
        }
    }

    private void updateStatus() {
        status = "is at offset " + offset + " and has " + (wasAsked ? "acknowledged " + acknowledged : "received no GETACK");
    }

    String status() {
        return status;
    }

    Optional<Received> next(Deadline deadline) {
        try {
            return Optional.ofNullable(commands.poll(deadline.millisLeft(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /// From now on, repeats the last acknowledged offset.
    void fallBehind() {
        isBehind = true;
    }

    /// Stops reading, and returns the offset reached.
    long stop() {
        reader.interrupt();
        return finalOffset.join();
    }
}
