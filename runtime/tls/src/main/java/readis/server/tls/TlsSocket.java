package readis.server.tls;

import java.io.IOException;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import readis.server.network.EventLoop;
import readis.server.network.TransportSocket;

/// A [TransportSocket] that encrypts another one. It translates readiness, which differs in two ways (Redis:
/// `tlsHandleEvent`, `tlsProcessPendingData`):
///
/// - A handshake or a read may have to wait for the opposite of what the owner waits for.
/// - Input that TLS has buffered is invisible to the operating system, so the event loop is asked to report it.
///
/// Owned by the command thread.
final class TlsSocket implements TransportSocket {

    private enum State { CONNECTING, HANDSHAKING, ESTABLISHED }

    private final TransportSocket socket;
    private final TlsStream stream;
    private final EventLoop loop;
    private final Consumer<String> onFailedHandshake;
    private State state = State.CONNECTING;
    private Interest interest = Interest.WRITE;
    private Optional<Handler> handler = Optional.empty();
    private boolean isScheduled;

    TlsSocket(TransportSocket socket, TlsStream stream, EventLoop loop, Consumer<String> onFailedHandshake) {
        this.socket = socket;
        this.stream = stream;
        this.loop = loop;
        this.onFailedHandshake = onFailedHandshake;
    }

    /// Also completes the handshake of an accepted connection.
    @Override
    public boolean finishConnect() throws IOException {
        if (state == State.CONNECTING && socket.finishConnect()) {
            state = State.HANDSHAKING;
        }
        try {
            if (state == State.HANDSHAKING && stream.handshake()) {
                state = State.ESTABLISHED;
            }
        } catch (IOException failed) {
            onFailedHandshake.accept(failed.getMessage());
            throw failed;
        }
        return state == State.ESTABLISHED;
    }

    /// Whether the peer has begun its part of the handshake.
    boolean hasReceivedBytes() {
        return stream.hasReceivedBytes();
    }

    @Override
    public void register(Interest wanted, Handler owner) throws IOException {
        handler = Optional.of(owner);
        socket.register(translated(wanted), this::ready);
        watch(wanted);
    }

    private void ready(boolean isReadable) {
        handler.orElseThrow().ready(interest.read() && (isReadable || stream.needsWrite()));
        watch(interest);
    }

    @Override
    public void watch(Interest wanted) {
        interest = wanted;
        socket.watch(translated(wanted));
        if (!isScheduled && hasInputFor(wanted)) {
            isScheduled = true;
            loop.schedule(this::reportBufferedInput);
        }
    }

    private void reportBufferedInput() {
        isScheduled = false;
        if (hasInputFor(interest)) {
            ready(true);
        }
    }

    private boolean hasInputFor(Interest wanted) {
        return wanted.read() && stream.hasBufferedInput() && isOpen();
    }

    /// What the underlying socket must be ready for.
    private Interest translated(Interest wanted) {
        return switch (state) {
            case CONNECTING -> Interest.WRITE;
            case HANDSHAKING -> stream.needsWrite() ? Interest.WRITE : Interest.READ;
            case ESTABLISHED -> wanted.read() && stream.needsWrite() ? Interest.WRITE : wanted;
        };
    }

    @Override
    public boolean await(Interest wanted, long timeoutMillis) throws IOException {
        return hasInputFor(wanted) || socket.await(translated(wanted), timeoutMillis);
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        return stream.read(target);
    }

    @Override
    public int write(ByteBuffer bytes) throws IOException {
        return Math.toIntExact(stream.write(new ByteBuffer[] {bytes}));
    }

    @Override
    public long write(ByteBuffer[] chunks, int offset, int length) throws IOException {
        return stream.write(Arrays.copyOfRange(chunks, offset, offset + length));
    }

    @Override
    public void shutdownOutput() throws IOException {
        stream.closeOutput();
        socket.shutdownOutput();
    }

    @Override
    public void close() {
        if (isOpen()) {
            stream.closeOutput();
        }
        socket.close();
    }

    @Override
    public boolean isTls() {
        return true;
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public void delaySmallWrites() {
        socket.delaySmallWrites();
    }

    @Override
    public void keepAlive(int seconds) {
        socket.keepAlive(seconds);
    }

    @Override
    public SocketAddress localAddress() {
        return socket.localAddress();
    }

    @Override
    public SocketAddress remoteAddress() {
        return socket.remoteAddress();
    }
}
