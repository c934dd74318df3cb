package readis.server.replication;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import readis.protocol.Request;
import readis.protocol.WireBuffer;
import readis.replication.MasterAddress;
import readis.replication.ReplicationEvent;
import readis.server.client.ClientConnection;
import readis.server.network.AddressText;
import readis.server.network.PeerNetwork;
import readis.server.network.ServerConnection;
import readis.server.statistics.Statistics;

/// The connection from a replica to its master, which CLIENT LIST shows as well.
///
/// Owned by the event loop's thread.
final class MasterConnection implements ClientConnection, ServerConnection.Listener {

    private static final byte[] NEWLINE = {'\n'};

    private final Consumer<ReplicationEvent> events;
    private final String announcedHost;
    private final PeerNetwork network;
    private final Statistics statistics;
    private final BooleanSupplier isBusy;
    private final ServerConnection connection;
    private final WireBuffer deferred = new WireBuffer();
    private boolean isHeld;

    /// Starts connecting, and reports the result to `events`.
    ///
    /// @param announcedHost the `replica-announce-ip` setting
    /// @param isBusy whether a command is running: a slow script serves sockets while it runs
    /// @throws IOException if the host is unknown or unreachable
    MasterConnection(MasterAddress master, String announcedHost, PeerNetwork network, Statistics statistics,
            BooleanSupplier isBusy, Consumer<ReplicationEvent> events) throws IOException {
        this.announcedHost = announcedHost;
        this.network = network;
        this.statistics = statistics;
        this.isBusy = isBusy;
        this.events = events;
        connection = network.connect(master.host(), master.port(), this);
    }

    @Override
    public void connected(String localAddress) {
        network.checkAnnounced(announcedHost, localAddress);
        events.accept(new ReplicationEvent.MasterConnected());
    }

    @Override
    public void received(ByteBuffer bytes) {
        statistics.reads++;
        statistics.bytesRead += bytes.remaining();
        statistics.replicationBytesRead += bytes.remaining();
        if (isBusy.getAsBoolean() || !deferred.isEmpty()) {
            byte[] copy = new byte[bytes.remaining()];
            bytes.get(copy);
            deferred.write(copy);
            hold(isHeld);
        } else {
            events.accept(new ReplicationEvent.MasterSent(bytes));
        }
    }

    /// Delivers the bytes that arrived during a script. Applying them at once would have broken the script's atomicity.
    void deliverDeferred() {
        if (!deferred.isEmpty()) {
            ByteBuffer bytes = ByteBuffer.wrap(deferred.takeAll());
            hold(isHeld);
            events.accept(new ReplicationEvent.MasterSent(bytes));
        }
    }

    @Override
    public void written(int count) {
        statistics.writes++;
        statistics.bytesWritten += count;
    }

    @Override
    public void lost(String reason) {
        events.accept(new ReplicationEvent.MasterLost(reason));
    }

    void send(Request request) {
        connection.send(request);
    }

    /// Sends an empty line while the snapshot is loaded. If the master has died meanwhile, this server still completes its
    /// sync before it loses the link, as in Redis. It may then replace the master.
    void sendNewline() {
        connection.sendKeepalive(NEWLINE);
    }

    /// Stops or resumes reading. Deferred bytes also stop it, which bounds their number.
    void hold(boolean wanted) {
        isHeld = wanted;
        if (isHeld || !deferred.isEmpty()) {
            connection.pause();
        } else {
            connection.readOn();
        }
    }

    /// Closes the connection without an event.
    void disconnect() {
        connection.disconnect();
    }

    @Override
    public void resume() {
        events.accept(new ReplicationEvent.PauseEnded());
    }

    /// CLIENT KILL: closes the connection and reports the master as lost.
    @Override
    public void close() {
        connection.lose("closed by a client");
    }

    @Override
    public String address() {
        return AddressText.of(connection.remoteAddress());
    }

    @Override
    public String localAddress() {
        return AddressText.of(connection.localAddress());
    }
}
