package readis.server.network;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// One end of a connection in an [InMemoryNetwork]. Its receive buffer is small, so that partial writes are common.
public final class InMemorySocket implements TransportSocket {

    private final InMemoryNetwork network;
    private final InetSocketAddress local;
    private final InetSocketAddress remote;
    private final ByteBuffer received = ByteBuffer.allocate(16 * 1024);

    /// Empty if the connection was refused.
    private Optional<InMemorySocket> peer = Optional.empty();
    private Optional<Handler> handler = Optional.empty();
    private Interest interest = Interest.READ;
    private boolean isOpen = true;
    private boolean hasEndOfStream;
    private int keepAlive;

    InMemorySocket(InMemoryNetwork network, InetSocketAddress local, InetSocketAddress remote) {
        this.network = network;
        this.local = local;
        this.remote = remote;
    }

    /// Creates the other end.
    InMemorySocket establish() {
        InMemorySocket other = new InMemorySocket(network, /* local= */ remote, /* remote= */ local);
        other.peer = Optional.of(this);
        peer = Optional.of(other);
        return other;
    }

    Optional<Runnable> event() {
        boolean isReadable = interest.read() && isReady(Interest.READ);
        return handler.filter(_ -> isReady(interest)).map(serving -> () -> {
            if (isOpen) {
                serving.ready(isReadable);
            }
        });
    }

    private boolean isReady(Interest wanted) {
        boolean isReadable = received.position() > 0 || hasEndOfStream;
        boolean isWritable = peer.map(other -> !other.isOpen || other.received.hasRemaining()).orElse(true);
        return (wanted.read() && isReadable) || (wanted.write() && isWritable);
    }

    @Override
    public void register(Interest wanted, Handler serving) {
        interest = wanted;
        handler = Optional.of(serving);
    }

    @Override
    public void watch(Interest wanted) {
        interest = wanted;
    }

    @Override
    public boolean await(Interest wanted, long timeoutMillis) {
        return network.await(() -> isReady(wanted), timeoutMillis);
    }

    @Override
    public boolean finishConnect() throws ConnectException {
        if (peer.isEmpty()) {
            throw new ConnectException("Connection refused");
        }
        return true;
    }

    @Override
    public int read(ByteBuffer target) {
        if (received.position() == 0) {
            return hasEndOfStream ? -1 : 0;
        }
        int count = transfer(received.flip(), target).length;
        received.compact();
        return count;
    }

    @Override
    public int write(ByteBuffer bytes) throws IOException {
        InMemorySocket other = peer.filter(end -> end.isOpen && isOpen).orElseThrow(() -> new IOException("Broken pipe"));
        byte[] sent = transfer(bytes, other.received);
        network.trace().add(local + " > " + remote + " " + new String(sent, StandardCharsets.ISO_8859_1));
        return sent.length;
    }

    @Override
    public long write(ByteBuffer[] chunks, int offset, int length) throws IOException {
        long count = 0;
        for (int i = offset; i < offset + length; i++) {
            count += write(chunks[i]);
        }
        return count;
    }

    private static byte[] transfer(ByteBuffer from, ByteBuffer to) {
        byte[] bytes = new byte[Math.min(from.remaining(), to.remaining())];
        from.get(bytes);
        to.put(bytes);
        return bytes;
    }

    @Override
    public void shutdownOutput() {
        peer.ifPresent(other -> other.hasEndOfStream = true);
    }

    @Override
    public void delaySmallWrites() {
        // There are no packets.
    }

    @Override
    public void keepAlive(int seconds) {
        keepAlive = seconds;
    }

    public int keepAliveSeconds() {
        return keepAlive;
    }

    @Override
    public InetSocketAddress localAddress() {
        return local;
    }

    @Override
    public InetSocketAddress remoteAddress() {
        return remote;
    }

    @Override
    public boolean isOpen() {
        return isOpen;
    }

    @Override
    public void close() {
        isOpen = false;
        shutdownOutput();
    }
}
