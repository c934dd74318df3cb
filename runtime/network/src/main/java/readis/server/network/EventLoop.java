package readis.server.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;

/// Waits until sockets are ready, and lets their handlers serve them (Redis: `ae.c`). It knows nothing of clients and
/// commands.
///
/// Owned by the thread that serves; only [#wakeup] may be called from any.
public final class EventLoop implements AutoCloseable {

    private static final int INPUT_SIZE = 64 * 1024;

    /// Serves a socket.
    @FunctionalInterface
    public interface Handler {
        /// The socket of `key` is ready for something that it was registered for.
        ///
        /// @param input a buffer that belongs to the handler until it returns
        void ready(SelectionKey key, ByteBuffer input);
    }

    private final Selector selector;
    private final ByteBuffer input = ByteBuffer.allocate(INPUT_SIZE);
    private final List<SelectionKey> ready = new ArrayList<>();

    /// @throws IOException when the system has no room for a selector
    public EventLoop() throws IOException {
        selector = Selector.open();
    }

    /// Lets `handler` serve `channel` whenever it is ready for one of `operations`, which are those of [SelectionKey].
    public SelectionKey register(SelectableChannel channel, int operations, Handler handler) throws IOException {
        channel.configureBlocking(false);
        return channel.register(selector, operations, handler);
    }

    /// Waits until a socket is ready or [#wakeup] is called, for at most so many ms; 0 does not wait.
    public void await(long milliseconds) throws IOException {
        if (milliseconds > 0) {
            selector.select(ready::add, milliseconds);
        } else {
            selector.selectNow(ready::add);
        }
    }

    /// Serves the sockets that were ready. They are gathered before the first handler runs, since a handler may register
    /// and close sockets, and a selector must not be changed while it selects.
    public void serveReady() {
        for (SelectionKey key : ready) {
            serve(key, input);
        }
        ready.clear();
    }

    /// Serves what is ready now, from within a handler, which keeps its buffer.
    public void serveNested() {
        List<SelectionKey> readyNow = new ArrayList<>();
        try {
            selector.selectNow(readyNow::add);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
        ByteBuffer ownInput = ByteBuffer.allocate(INPUT_SIZE);
        readyNow.forEach(key -> serve(key, ownInput));
    }

    private static void serve(SelectionKey key, ByteBuffer buffer) {
        if (key.isValid()) {
            ((Handler) key.attachment()).ready(key, buffer);
        }
    }

    /// Ends the waiting, from any thread.
    public void wakeup() {
        selector.wakeup();
    }

    /// Lets go of the sockets that have been closed: only then their addresses are free.
    void release() throws IOException {
        selector.selectNow(_ -> { });
    }

    /// The handlers of that kind whose sockets are open.
    <H extends Handler> List<H> handlers(Class<H> kind) {
        return selector.keys().stream().filter(SelectionKey::isValid).map(SelectionKey::attachment).filter(kind::isInstance)
                .map(kind::cast).toList();
    }

    @Override
    public void close() throws IOException {
        selector.close();
    }
}
