package readis.server.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Waits until sockets are ready and calls their handlers, which share one input buffer (Redis: `ae.c`). It knows nothing of
/// clients or commands.
///
/// Owned by the command thread.
public final class EventLoop {

    private static final int INPUT_SIZE = 64 * 1024;

    /// The network, real or simulated.
    private final Transport transport;
    private ByteBuffer input = ByteBuffer.allocate(INPUT_SIZE);
    /// This round's calls of handlers.
    private List<Runnable> ready = List.of();
    /// Events that need no waiting, such as input that TLS, the encryption layer, has already read from a socket.
    private List<Runnable> scheduled = new ArrayList<>();

    public EventLoop(Transport transport) {
        this.transport = transport;
    }

    public Transport transport() {
        return transport;
    }

    /// The buffer to read into. It belongs to the running handler until that returns.
    ByteBuffer input() {
        return input;
    }

    /// Waits until a socket is ready, for at most `timeoutMillis`; 0 does not wait.
    public void await(long timeoutMillis) throws IOException {
        ready = poll(timeoutMillis);
    }

    /// Adds an event to the next poll, which then does not wait. TLS reports the input that it has buffered this way.
    public void schedule(Runnable event) {
        scheduled.add(event);
    }

    private List<Runnable> poll(long timeoutMillis) throws IOException {
        if (scheduled.isEmpty()) {
            return transport.poll(timeoutMillis);
        }
        List<Runnable> events = scheduled;
        scheduled = new ArrayList<>();
        events.addAll(transport.poll(0));
        return events;
    }

    /// Calls the handlers of the sockets that [#await] found ready.
    public void serveReady() {
        for (Runnable event : ready) {
            event.run();
        }
        ready = List.of();
    }

    /// Forgets the events that an error has kept [#serveReady] from finishing.
    void dropEvents() {
        ready = List.of();
    }

    /// Serves the sockets that are ready now from within a handler, whose input buffer is left untouched.
    public void serveNested() {
        ByteBuffer outer = input;
        input = ByteBuffer.allocate(INPUT_SIZE);
        try {
            poll(0).forEach(Runnable::run);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        } finally {
            input = outer;
        }
    }
}
