package readis.server.tls;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import readis.server.network.AddressText;
import readis.server.network.TransportSocket;
import readis.server.network.TransportSocket.Interest;
import readis.server.process.Log;

/// The accepted connections whose handshake is in progress. Their peers are not authenticated yet, so their number, their
/// time and their lines in the log are all limited.
///
/// The time counts from the peer's first byte. Some clients, such as Java's `SSLSocket`, begin the handshake only with their
/// first command, so a silent connection stays open until its place is needed.
///
/// Owned by the command thread.
final class Handshakes {

    private static final Log LOG = Log.of(Handshakes.class);
    private static final long TIMEOUT_MS = 10_000;
    private static final long WARNING_PERIOD_MS = 10_000;
    private static final long REPETITION_PERIOD_MS = 600_000;
    private static final int MAX_REASON_LENGTH = 1000;

    /// Lets cluster nodes connect, and clients receive their error, when `maxclients` is reached.
    private static final int MIN_CAPACITY = 8;

    private final LongSupplier capacity;

    /// Oldest first.
    private final SequencedSet<TransportSocket> pending = new LinkedHashSet<>();

    /// Those of [#pending] that have received a byte, earliest first.
    private final SequencedMap<TransportSocket, Long> deadlines = new LinkedHashMap<>();

    /// Milliseconds, counted in ticks: the time that the server spends in a slow command is not the peer's fault.
    private long now;
    private long lastWarningTime = -WARNING_PERIOD_MS;
    private String lastWarning = "";
    private long unreported;

    /// @param capacity how many more clients the server may accept
    Handshakes(LongSupplier capacity) {
        this.capacity = capacity;
    }

    void begin(TlsSocket socket, Consumer<TransportSocket> handler) {
        try {
            socket.register(Interest.WRITE, _ -> proceed(socket, handler));
            pending.add(socket);
            makeRoom();
        } catch (IOException closed) {
            socket.close();
        }
    }

    /// Closes the oldest connections, so that stalled peers cannot lock out new ones.
    private void makeRoom() {
        while (pending.size() > Math.max(MIN_CAPACITY, capacity.getAsLong())) {
            abort(pending.getFirst(), "too many connections for maxclients");
        }
    }

    private void proceed(TlsSocket socket, Consumer<TransportSocket> handler) {
        try {
            if (socket.finishConnect()) {
                remove(socket);
                handler.accept(socket);
            } else if (socket.hasReceivedBytes()) {
                deadlines.putIfAbsent(socket, now + TIMEOUT_MS);
            }
        } catch (IOException logged) {
            remove(socket);
            socket.close();
        }
    }

    /// Also makes room, because clients of the other ports reduce the capacity.
    void advance(long millis) {
        now += millis;
        while (!deadlines.isEmpty() && deadlines.firstEntry().getValue() <= now) {
            abort(deadlines.firstEntry().getKey(), "timed out");
        }
        makeRoom();
    }

    private void abort(TransportSocket socket, String reason) {
        remove(socket);
        logFailure(socket, reason);
        socket.close();
    }

    private void remove(TransportSocket socket) {
        pending.remove(socket);
        deadlines.remove(socket);
    }

    /// Logs the failed handshake of an accepted or outgoing connection: one warning per period, the others as `verbose`.
    /// The same failure of the same host waits longer, or a health check that probes the port would hide all other failures.
    void logFailure(TransportSocket socket, String reason) {
        InetSocketAddress peer = (InetSocketAddress) socket.remoteAddress();
        String failure = AddressText.host(peer.getAddress()) + " " + reason;
        if (now - lastWarningTime < (failure.equals(lastWarning) ? REPETITION_PERIOD_MS : WARNING_PERIOD_MS)) {
            unreported++;
            LOG.verbose("TLS handshake with {} failed: {}", AddressText.of(peer), printable(reason));
            return;
        }
        LOG.warning("TLS handshake with {} failed: {}{}", AddressText.of(peer), printable(reason),
                unreported == 0 ? "" : " (and " + unreported + " more since the last warning)");
        unreported = 0;
        lastWarning = failure;
        lastWarningTime = now;
    }

    /// A reason may quote a name that the peer has chosen.
    static String printable(String reason) {
        return reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH)).replaceAll("\\p{Cc}", "?");
    }
}
