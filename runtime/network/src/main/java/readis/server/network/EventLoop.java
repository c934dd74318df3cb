package readis.server.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;

/// Waits until sockets are ready and calls their handlers, which share one input buffer (Redis: `ae.c`). It knows nothing of
/// clients or commands.
///
/// Owned by the command thread.
public final class EventLoop {

    private static final int INPUT_SIZE = 64 * 1024;

    private final Transport transport;
    private ByteBuffer input = ByteBuffer.allocate(INPUT_SIZE);
    private List<Runnable> ready = List.of();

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
        ready = transport.poll(timeoutMillis);
    }

    /// Calls the handlers of the sockets that [#await] found ready.
    public void serveReady() {
        for (Runnable event : ready) {
            event.run();
        }
        ready = List.of();
    }

    /// Serves the sockets that are ready now from within a handler, whose input buffer is left untouched.
    public void serveNested() {
        ByteBuffer outer = input;
        input = ByteBuffer.allocate(INPUT_SIZE);
        try {
            transport.poll(0).forEach(Runnable::run);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        } finally {
            input = outer;
        }
    }
}
