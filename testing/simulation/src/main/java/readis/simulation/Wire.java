package readis.simulation;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import readis.server.network.InMemoryNetwork.Segment;

/// Reassembles the traffic between nodes into messages, as a packet capture would, and passes them to the checkers. A
/// message is evidence that does not depend on what a server logs or reports about itself.
///
/// The simulated network never corrupts a byte, so any protocol error between two nodes is a bug (law SIM-9).
final class Wire {

    /// Decodes one TCP connection.
    interface Connection {

        /// Takes the bytes of one write.
        ///
        /// @param isRequest whether the side that connected has written the bytes
        /// @param onArrival takes actions to run when the other side reads them, which may be never
        void written(boolean isRequest, ByteBuffer bytes, Consumer<Runnable> onArrival);
    }

    private static final int BUS_PORT = 16_379;
    private static final List<Integer> SERVER_PORTS = List.of(6379, 26_379, BUS_PORT);

    /// How a receiver logs input that it cannot parse.
    private static final Pattern COMPLAINT = Pattern.compile("Protocol error|Bad protocol|Bad message length"
            + "|Received invalid|The snapshot from MASTER ended before");

    private final World world;
    private final Map<List<InetSocketAddress>, Connection> connections = new HashMap<>();
    private final IdentityHashMap<Segment, List<Runnable>> inFlight = new IdentityHashMap<>();

    Wire(World world) {
        this.world = world;
    }

    void sent(Node from, Node to, Segment segment) {
        boolean isRequest = SERVER_PORTS.contains(segment.to().getPort());
        List<InetSocketAddress> ends =
                isRequest ? List.of(segment.from(), segment.to()) : List.of(segment.to(), segment.from());
        Node client = isRequest ? from : to;
        Node server = isRequest ? to : from;
        Connection connection = connections.computeIfAbsent(ends, _ -> ends.getLast().getPort() == BUS_PORT
                ? new BusConnection(world, client, server) : new CommandConnection(world, client, server));
        List<Runnable> arrivals = new ArrayList<>();
        connection.written(isRequest, segment.bytes().duplicate(), arrivals::add);
        inFlight.put(segment, arrivals);
    }

    void delivered(Node to, Segment segment) {
        List<Runnable> arrivals = inFlight.remove(segment);
        if (to.isUp()) {
            arrivals.forEach(Runnable::run);
        }
    }

    void logged(Node node, String line) {
        if (COMPLAINT.matcher(line).lookingAt()) {
            world.violate("protocol: " + node.name + " could not parse what another node sent, and logged: " + line);
        }
    }
}
