package readis.server.network;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.Closeable;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolFamily;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import readis.server.network.TransportSocket.Handler;
import readis.server.process.Log;

/// The production [Transport]: the operating system's sockets, multiplexed by a [Selector] (Redis: `anet.c`, `ae_epoll.c`).
public final class NioTransport implements Transport {

    private static final Log LOG = Log.of(NioTransport.class);

    /// Keeps a flood of new connections from starving the existing ones.
    private static final int MAX_ACCEPTS_PER_ROUND = 1000;
    /// A connection that cannot be accepted, for lack of descriptors, stays ready. Retrying at once would spin.
    private static final long ACCEPT_PAUSE = TimeUnit.MILLISECONDS.toNanos(100);

    /// Opened on first use, so that a server which is only called in-process holds no descriptor.
    private volatile Optional<Selector> selector = Optional.empty();
    private final List<SelectionKey> pausedAcceptors = new ArrayList<>();
    private long pausedAt;
    /// Counts the registered channels that were closed. Each keeps its descriptor until the next [#poll].
    private long closedChannels;

    @Override
    public InetAddress resolve(String host) throws UnknownHostException {
        // Java would resolve the empty name to the loopback address.
        if (!host.isEmpty()) {
            InetSocketAddress address = new InetSocketAddress(host, 0);
            if (!address.isUnresolved()) {
                return address.getAddress();
            }
        }
        throw new UnknownHostException("Name or service not known");
    }

    @Override
    public Acceptor listen(InetSocketAddress address, int backlog) throws IOException {
        ServerSocketChannel channel = open(ServerSocketChannel::open, address.getAddress());
        try {
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(address, backlog);
            return new NioAcceptor(channel, ((InetSocketAddress) channel.getLocalAddress()).getPort(), channel);
        } catch (IOException failed) {
            channel.close();
            throw failed;
        }
    }

    @Override
    public Acceptor listen(Path path, int mode, int backlog) throws IOException {
        UnixListener listener = UnixListener.open(path, mode, backlog);
        return new NioAcceptor(listener.channel(), 0, listener);
    }

    @Override
    public TransportSocket connect(InetSocketAddress address, Optional<InetAddress> source) throws IOException {
        if (source.isPresent() && !family(source.get()).equals(family(address.getAddress()))) {
            throw new UnsupportedFamilyException();
        }
        SocketChannel channel = open(SocketChannel::open, address.getAddress());
        try {
            if (source.isPresent()) {
                channel.bind(new InetSocketAddress(source.get(), 0));
            }
            NioSocket socket = new NioSocket(this, channel, address);
            channel.connect(address);
            return socket;
        } catch (IOException failed) {
            channel.close();
            throw failed;
        }
    }

    private interface ChannelFactory<C> {
        C open(ProtocolFamily family) throws IOException;
    }

    /// Java's default is a dual-stack socket, which makes each IPv4 reply a few percent slower than an IPv4 socket does.
    private static <C> C open(ChannelFactory<C> factory, InetAddress address) throws IOException {
        try {
            return factory.open(family(address));
        } catch (UnsupportedOperationException noIpv6) {
            throw new UnsupportedFamilyException();
        }
    }

    private static ProtocolFamily family(InetAddress address) {
        return address instanceof Inet4Address ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6;
    }

    SelectionKey register(SelectableChannel channel, int operations, Handler handler) throws IOException {
        return channel.register(selector(), operations, handler);
    }

    void noteClosed() {
        closedChannels++;
    }

    private Selector selector() throws IOException {
        if (selector.isEmpty()) {
            selector = Optional.of(Selector.open());
        }
        return selector.orElseThrow();
    }

    @Override
    public List<Runnable> poll(long timeoutMillis) throws IOException {
        resumeAcceptors();
        List<Runnable> events = new ArrayList<>();
        Consumer<SelectionKey> collect = key -> events.add(eventOf(key));
        if (timeoutMillis > 0) {
            selector().select(collect, timeoutMillis);
        } else if (selector.isPresent()) {
            selector().selectNow(collect);
        }
        return events;
    }

    /// Takes the readiness now, because the key's next report replaces it. With kqueue, one poll may report a key twice.
    private static Runnable eventOf(SelectionKey key) {
        boolean isReadable = key.isReadable();
        return () -> ((Handler) key.attachment()).ready(isReadable);
    }

    private void resumeAcceptors() {
        if (!pausedAcceptors.isEmpty() && System.nanoTime() - pausedAt >= ACCEPT_PAUSE) {
            pausedAcceptors.stream().filter(SelectionKey::isValid).forEach(key -> key.interestOps(SelectionKey.OP_ACCEPT));
            pausedAcceptors.clear();
        }
    }

    @Override
    public void wakeup() {
        selector.ifPresent(Selector::wakeup);
    }

    /// The JVM has already raised the soft limit to the hard limit.
    @Override
    public long descriptorLimit() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? system.getMaxFileDescriptorCount() : Long.MAX_VALUE;
    }

    @Override
    public long openDescriptors() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? system.getOpenFileDescriptorCount() : 0;
    }

    @Override
    public void close() throws IOException {
        if (selector.isPresent()) {
            try (Selector closing = selector.orElseThrow()) {
                selector = Optional.empty();
                for (SelectionKey key : closing.keys()) {
                    key.channel().close();
                }
            }
        }
    }

    private final class NioAcceptor implements Acceptor {

        private final ServerSocketChannel channel;
        private final int port;
        private final Closeable owner;

        /// @param owner closes the channel, and removes the file of a Unix socket
        NioAcceptor(ServerSocketChannel channel, int port, Closeable owner) {
            this.channel = channel;
            this.port = port;
            this.owner = owner;
        }

        @Override
        public int port() {
            return port;
        }

        @Override
        public void accept(Consumer<TransportSocket> handler) throws IOException {
            register(channel.configureBlocking(false), SelectionKey.OP_ACCEPT, _ -> acceptPending(handler));
        }

        /// Stops once the handler has closed an older connection to make room, because its descriptor is not free yet.
        private void acceptPending(Consumer<TransportSocket> handler) {
            long closedBefore = closedChannels;
            try {
                for (int i = 0; i < MAX_ACCEPTS_PER_ROUND && channel.isOpen() && closedChannels == closedBefore; i++) {
                    SocketChannel accepted = channel.accept();
                    if (accepted == null) {
                        return;
                    }
                    handler.accept(new NioSocket(NioTransport.this, accepted, accepted.getRemoteAddress()));
                }
            } catch (IOException failed) {
                LOG.warning("Accepting client connection: {}", failed.getMessage());
                selector.map(channel::keyFor).filter(SelectionKey::isValid)
                        .ifPresent(key -> pausedAcceptors.add(key.interestOps(0)));
                pausedAt = System.nanoTime();
            }
        }

        /// A registered channel keeps its descriptor, and so its address, until the selector has run again.
        @Override
        public void close() throws IOException {
            owner.close();
            if (channel.isRegistered()) {
                selector().selectNow(_ -> { });
            }
        }
    }
}
