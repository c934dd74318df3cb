package readis.server.network;

import java.io.IOException;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.GatheringByteChannel;

/// One end of a connection of a [Transport]. Reads and writes never block and may transfer fewer bytes than asked for; a
/// read returns -1 once the peer has closed its side.
///
/// Readiness is level-triggered: the handler is called after every poll for as long as the condition holds.
public interface TransportSocket extends ByteChannel, GatheringByteChannel {

    /// What the owner of a socket waits for.
    record Interest(boolean read, boolean write) {
        public static final Interest READ = new Interest(true, false);
        public static final Interest WRITE = new Interest(false, true);
    }

    /// Serves a socket that is ready.
    @FunctionalInterface
    interface Handler {
        /// Called after a poll; `isReadable` is false when the socket is only writable.
        void ready(boolean isReadable);
    }

    /// Has [Transport#poll] report this socket to `handler`.
    void register(Interest interest, Handler handler) throws IOException;

    /// Changes the interest of a registered socket. Does nothing on a closed one.
    void watch(Interest interest);

    /// Blocks the whole server until this socket is ready, for MIGRATE. Returns false after `timeoutMillis`, which must be
    /// positive.
    boolean await(Interest interest, long timeoutMillis) throws IOException;

    /// Completes an outgoing connection. Returns false while it is still being established.
    ///
    /// @throws java.net.ConnectException when it was refused
    boolean finishConnect() throws IOException;

    /// Sends end-of-stream; the socket can still be read.
    void shutdownOutput() throws IOException;

    /// Turns on Nagle's algorithm, which saves packets at the cost of latency. It is off by default.
    void delaySmallWrites();

    /// Sends TCP keepalive probes after `seconds` of silence, to detect a peer that has vanished; 0 sends none.
    void keepAlive(int seconds);

    /// Whether the connection is [encrypted][Encryption].
    default boolean isTls() {
        return false;
    }

    /// The address of this end; for an outgoing connection, known once it is established.
    SocketAddress localAddress();

    /// The address of the peer.
    SocketAddress remoteAddress();

    @Override
    default long write(ByteBuffer[] chunks) throws IOException {
        return write(chunks, 0, chunks.length);
    }

    /// Closes the socket, if it is still open.
    @Override
    void close();
}
