package readis.server.nodes;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import readis.cluster.Cluster;

/// Finds TCP ports for servers that cannot be started on port 0. The cluster bus port above each one is free too.
///
/// Two parties could take a port between this check and the server's `bind`. The operating system cannot, because these
/// ports lie below the ephemeral range that it uses for port 0 and for outgoing connections. Another caller cannot either,
/// even in another process: a port is reserved by binding the UDP port of the same number, which leaves TCP alone and ends
/// with the process.
public final class FreePorts {

    private static final int FIRST = 10_000;
    private static final int FIRST_EPHEMERAL = 32_768;
    private static final int ATTEMPTS = 1000;
    /// Bounds the open files. A reservation this old has long been replaced by its server's own socket.
    private static final int MAX_RESERVATIONS = 256;
    private static final Deque<DatagramSocket> RESERVATIONS = new ArrayDeque<>();

    private FreePorts() {
    }

    /// Reserves one port.
    public static int next() {
        return ThreadLocalRandom.current().ints(ATTEMPTS, FIRST, FIRST_EPHEMERAL - Cluster.BUS_PORT_DISTANCE)
                .filter(port -> reserve(port) && reserve(port + Cluster.BUS_PORT_DISTANCE)).findFirst()
                .orElseThrow(() -> new IllegalStateException("found no free port on the loopback address"));
    }

    /// Reserves `count` different ports.
    public static List<Integer> next(int count) {
        return Stream.generate(FreePorts::next).limit(count).toList();
    }

    /// The TCP probe does not listen and allows reuse, because a process that is being spawned briefly inherits it.
    static synchronized boolean reserve(int port) {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        try (Socket probe = new Socket()) {
            RESERVATIONS.add(new DatagramSocket(address));
            if (RESERVATIONS.size() > MAX_RESERVATIONS) {
                RESERVATIONS.remove().close();
            }
            probe.bind(address);
            probe.setReuseAddress(true);
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
