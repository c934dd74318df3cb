package readis.simulation;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import readis.simulation.SimulatedNetwork.Peer;

/// One end of a connection in a [SimulatedNetwork].
public final class SimulatedConnection {

    private final SimulatedNetwork network;
    private final String host;
    private final String otherHost;
    private final int life;
    private Peer peer;
    private Optional<SimulatedConnection> other = Optional.empty();
    private byte[] inFlight = new byte[0];
    private boolean isMoving;
    private boolean isClosing;
    private boolean isClosed;

    SimulatedConnection(SimulatedNetwork network, String host, String otherHost, Peer peer) {
        this.network = network;
        this.host = host;
        this.otherHost = otherHost;
        this.life = network.life(host);
        this.peer = peer;
    }

    /// A crash closes this end for good, and its handler is not notified.
    private boolean isOpen() {
        return !isClosed && life == network.life(host);
    }

    void join(SimulatedConnection far) {
        other = Optional.of(far);
        far.other = Optional.of(this);
    }

    void setPeer(Peer named) {
        peer = named;
    }

    void begin() {
        if (isOpen()) {
            peer.connected();
        } else {
            cut();
        }
    }

    void fail(String reason) {
        if (isOpen()) {
            isClosed = true;
            peer.closed(reason);
        }
    }

    boolean touches(String name) {
        return host.equals(name) || otherHost.equals(name);
    }

    /// Where the other end is.
    public String otherHost() {
        return otherHost;
    }

    /// Sends `bytes`; the other end gets them some time later.
    public void send(ByteBuffer bytes) {
        int before = inFlight.length;
        int count = bytes.remaining();
        inFlight = Arrays.copyOf(inFlight, before + count);
        bytes.get(inFlight, before, count);
        resume();
    }

    /// Ends the connection. The other end learns it when it has got all that was sent.
    public void close() {
        isClosed = true;
        isClosing = true;
        resume();
    }

    /// Goes on with what is underway.
    void resume() {
        if (!isMoving && (inFlight.length > 0 || isClosing)) {
            isMoving = true;
            network.schedule(otherHost, network.delay(), this::arrive);
        }
    }

    private void arrive() {
        isMoving = false;
        if (other.isEmpty() || !network.connects(host, otherHost)) {
            return;
        }
        SimulatedConnection far = other.get();
        if (inFlight.length == 0) {
            far.fail("Connection reset by peer");
            return;
        }
        int count = network.untilCut(network.pieceOf(inFlight.length));
        ByteBuffer piece = ByteBuffer.wrap(Arrays.copyOf(inFlight, count));
        inFlight = Arrays.copyOfRange(inFlight, count, inFlight.length);
        if (far.isOpen()) {
            far.peer.received(piece);
        }
        if (network.isCutDue()) {
            cut();
        } else if (inFlight.length == 0 && isOpen()) {
            network.schedule(host, 0, () -> {
                if (isOpen() && inFlight.length == 0) {
                    peer.drained();
                }
            });
        }
        resume();
    }

    /// Breaks the connection: bytes in flight are lost, and both ends are notified.
    void cut() {
        inFlight = new byte[0];
        isClosing = false;
        other.ifPresent(far -> {
            far.inFlight = new byte[0];
            far.isClosing = false;
            network.schedule(far.host, 0, () -> far.fail("Connection reset by peer"));
        });
        network.schedule(host, 0, () -> fail("Connection reset by peer"));
    }
}
