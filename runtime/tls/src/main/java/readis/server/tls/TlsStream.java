package readis.server.tls;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.ClosedChannelException;
import java.security.GeneralSecurityException;
import java.util.Deque;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLProtocolException;
import tlschannel.ClientTlsChannel;
import tlschannel.NeedsWriteException;
import tlschannel.ServerTlsChannel;
import tlschannel.TlsChannel;
import tlschannel.WouldBlockException;

/// The plain text of one TLS connection, with the contract of a non-blocking socket: reads and writes return a count, where
/// tls-channel throws an exception if it would block.
///
/// TLS works in records of up to 16 KB, so bytes can be left in the library in both directions. [#hasBufferedInput] and
/// [#write] keep them from being stranded there.
final class TlsStream {

    private final SSLEngine engine;
    private final Ciphertext ciphertext;
    private final TlsChannel channel;
    private boolean hasBufferedInput;
    private boolean needsWrite;

    /// Whether a record is partly sent, and its last byte not yet reported as written.
    private boolean isByteWithheld;

    /// Reported after the input that preceded it.
    private Optional<IOException> readFailure = Optional.empty();

    /// @param context required by the library's builder, which only passes it back
    TlsStream(ByteChannel socket, SSLEngine engine, SSLContext context, Deque<ByteBuffer> spareBuffers) {
        this.engine = engine;
        ciphertext = new Ciphertext(socket, spareBuffers);
        channel = engine.getUseClientMode()
                ? ClientTlsChannel.newBuilder(ciphertext, engine).withEncryptedBufferAllocator(ciphertext).build()
                : ServerTlsChannel.newBuilder(ciphertext, context).withEngineFactory(_ -> engine)
                        .withEncryptedBufferAllocator(ciphertext).build();
    }

    /// Continues the handshake; true once it is complete.
    boolean handshake() throws IOException {
        beginTurn();
        try {
            channel.handshake();
            if (channel.shutdownReceived()) {
                throw new ClosedChannelException();
            }
            // The first request may have arrived together with the end of the handshake.
            hasBufferedInput = true;
            return true;
        } catch (WouldBlockException blocked) {
            needsWrite = blocked instanceof NeedsWriteException;
            return false;
        } catch (IOException | RuntimeException failed) {
            throw explained(failed);
        }
    }

    private void beginTurn() {
        ciphertext.beginTurn();
        needsWrite = false;
    }

    boolean hasReceivedBytes() {
        return ciphertext.hasReceivedBytes();
    }

    /// Whether a read may succeed even though the socket is not readable.
    boolean hasBufferedInput() {
        return hasBufferedInput;
    }

    /// Whether the handshake or a read can continue only when the socket is writable, because TLS must answer the peer.
    boolean needsWrite() {
        return needsWrite;
    }

    int read(ByteBuffer target) throws IOException {
        int start = target.position();
        boolean isAtEnd = readFailure.isEmpty() && !fill(target);
        if (target.position() > start) {
            return target.position() - start;
        }
        if (readFailure.isPresent()) {
            throw readFailure.get();
        }
        return isAtEnd ? -1 : 0;
    }

    /// Decrypts records until `target` is full or none is left. Returns false at the end of the stream.
    private boolean fill(ByteBuffer target) {
        beginTurn();
        hasBufferedInput = true;
        try {
            while (target.hasRemaining() && !ciphertext.isExhausted()) {
                if (channel.read(target) < 0) {
                    return false;
                }
            }
            hasBufferedInput = !target.hasRemaining();
        } catch (WouldBlockException blocked) {
            needsWrite = blocked instanceof NeedsWriteException;
            refuseRenegotiation();
            hasBufferedInput = readFailure.isPresent();
        } catch (IOException | RuntimeException failed) {
            readFailure = Optional.of(explained(failed));
        }
        return true;
    }

    /// TLS 1.2 lets a peer repeat the costly handshake at will. Redis refuses that too.
    private void refuseRenegotiation() {
        if (engine.getHandshakeSession() != null) {
            readFailure = Optional.of(new SSLException("renegotiation is not supported"));
        }
    }

    /// If the socket takes only part of a record, the record's last byte is reported as unwritten. The caller therefore
    /// waits for writability and offers that byte again, and does not close the connection before the record is sent.
    long write(ByteBuffer[] chunks) throws IOException {
        long offered = remaining(chunks);
        if (offered == 0) {
            return 0;
        }
        ByteBuffer[] views = new ByteBuffer[chunks.length];
        for (int i = 0; i < chunks.length; i++) {
            views[i] = chunks[i].duplicate();
        }
        skip(views, isByteWithheld ? 1 : 0);
        boolean isFlushed = send(views);
        long encrypted = offered - remaining(views);
        isByteWithheld = !isFlushed && encrypted > 0;
        long written = isByteWithheld ? encrypted - 1 : encrypted;
        skip(chunks, written);
        return written;
    }

    /// Returns false if the socket is full.
    private boolean send(ByteBuffer[] chunks) throws IOException {
        try {
            channel.write(chunks);
            if (remaining(chunks) > 0) {
                throw new ClosedChannelException();
            }
            return true;
        } catch (NeedsWriteException full) {
            return false;
        } catch (IOException | RuntimeException failed) {
            throw explained(failed);
        }
    }

    private static long remaining(ByteBuffer[] chunks) {
        long count = 0;
        for (ByteBuffer chunk : chunks) {
            count += chunk.remaining();
        }
        return count;
    }

    private static void skip(ByteBuffer[] chunks, long count) {
        long left = count;
        for (ByteBuffer chunk : chunks) {
            int step = (int) Math.min(left, chunk.remaining());
            chunk.position(chunk.position() + step);
            left -= step;
        }
    }

    /// Sends the closing alert if the socket takes it: `close_notify`, or why the handshake failed. The library's own
    /// shutdown would omit that reason, and forbid further reads.
    void closeOutput() {
        if (isByteWithheld || needsWrite || !ciphertext.isPeerTls()) {
            return;
        }
        ByteBuffer alert = ciphertext.allocate(engine.getSession().getPacketBufferSize());
        try {
            engine.closeOutbound();
            while (engine.wrap(ByteBuffer.allocate(0), alert.clear()).bytesProduced() > 0) {
                ciphertext.write(alert.flip());
            }
        } catch (IOException | RuntimeException gone) {
            // The connection ends anyway.
        } finally {
            ciphertext.free(alert);
        }
    }

    /// Some malformed records cause unchecked exceptions, which must end only this connection.
    private static IOException explained(Exception failure) {
        return switch (failure) {
            case ClosedChannelException closed -> new IOException("the peer closed the connection", closed);
            // The JDK's own message is "Unexpected exception" when OpenSSL refuses the certificate in TLS 1.3.
            case SSLProtocolException vague when vague.getCause() instanceof GeneralSecurityException cause ->
                    new SSLException(String.valueOf(cause.getMessage()), vague);
            case IOException known when known.getMessage() != null -> known;
            default -> new SSLException(failure);
        };
    }
}
