package readis.server.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import readis.cluster.ClusterBus;
import readis.cluster.ClusterNetwork;
import readis.server.network.AddressText;
import readis.server.network.PeerNetwork;
import readis.server.network.ServerConnection;
import readis.server.network.TcpListener;
import readis.server.network.TransportSocket;
import readis.server.process.Log;
import readis.server.process.LoopClock;

/// The listening socket and the connections of a [ClusterBus]. Owned by the command thread.
final class BusSockets implements ClusterNetwork {

    private record Message(long link, byte[] bytes) {
    }

    private static final Log LOG = Log.of(BusSockets.class);
    private static final long LARGE_BUFFER = 1 << 20;

    private final PeerNetwork network;
    private final LoopClock clock;
    private final Supplier<ClusterBus> bus;
    private final Supplier<String> announcedIp;
    private final Map<Long, ServerConnection> connections = new HashMap<>();
    private final List<Message> kept = new ArrayList<>();
    private final Map<Long, Long> keptBytes = new HashMap<>();
    private TcpListener listener = TcpListener.NONE;

    BusSockets(PeerNetwork network, LoopClock clock, Supplier<ClusterBus> bus, Supplier<String> announcedIp) {
        this.network = network;
        this.clock = clock;
        this.bus = bus;
        this.announcedIp = announcedIp;
    }

    /// Binds the bus port. Connections wait in the backlog until [#accept] is called.
    void listen(int port) throws IOException {
        listener = network.listen(port);
    }

    /// Starts to accept connections, once the dataset is loaded.
    void accept() {
        try {
            network.acceptBus(listener, this::accept);
        } catch (IOException broken) {
            LOG.warning("Error accepting cluster nodes: {}", broken.getMessage());
        }
    }

    private void accept(TransportSocket accepted) {
        try {
            Link link = new Link();
            ServerConnection connection = network.adopt(accepted, link);
            link.number = bus.get().accepted(connection.remoteIp(), connection.localIp());
            connections.put(link.number, connection);
        } catch (IOException gone) {
            LOG.verbose("Error accepting cluster node: {}", gone.getMessage());
        }
    }

    @Override
    public void connect(long number, String ip, int port) {
        Link link = new Link();
        link.number = number;
        try {
            connections.put(number, network.connectBus(ip, port, link));
        } catch (IOException impossible) {
            bus.get().closed(number);
        }
    }

    @Override
    public void send(long number, byte[] message) {
        kept.add(new Message(number, message));
        keptBytes.merge(number, (long) message.length, Long::sum);
    }

    @Override
    public void flush() {
        kept.forEach(message -> Optional.ofNullable(connections.get(message.link()))
                .ifPresent(connection -> connection.send(message.bytes())));
        kept.clear();
        keptBytes.clear();
    }

    @Override
    public long waiting(long number) {
        return Optional.ofNullable(connections.get(number)).map(ServerConnection::waiting).orElse(0L)
                + keptBytes.getOrDefault(number, 0L);
    }

    @Override
    public void close(long number) {
        Optional.ofNullable(connections.remove(number)).ifPresent(ServerConnection::disconnect);
    }

    @Override
    public Optional<String> normalized(String text) {
        return AddressText.literal(text).map(AddressText::host).filter(ip -> ip.contains(":") || ip.equals(text));
    }

    boolean hasLargeBuffer() {
        return !connections.isEmpty() && connections.values().stream().anyMatch(link -> link.waiting() > LARGE_BUFFER);
    }

    void closeLargestLink() {
        connections.keySet().stream().max(Comparator.comparingLong(this::waiting)).ifPresent(number -> {
            LOG.warning("The heap is full: closing a cluster link with {} unsent bytes. Set cluster-link-sendbuf-limit "
                    + "to close such links earlier.", waiting(number));
            close(number);
            bus.get().closed(number);
        });
    }

    void close() throws IOException {
        listener.close();
        List.copyOf(connections.keySet()).forEach(this::close);
    }

    /// Forwards the events of one connection to the bus.
    private final class Link implements ServerConnection.Listener {

        private long number;

        @Override
        public void connected(String localIp) {
            clock.refresh();
            network.checkAnnounced(announcedIp.get(), localIp);
            bus.get().connected(number, localIp);
        }

        @Override
        public void received(ByteBuffer bytes) {
            clock.refresh();
            bus.get().received(number, bytes);
        }

        @Override
        public void lost(String reason) {
            connections.remove(number);
            bus.get().closed(number);
        }
    }
}
