package readis.server.client;

import readis.observability.Observability;
import readis.protocol.RespVersion;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.Session;
import readis.pubsub.PubSub;
import readis.security.User;
import readis.transactions.Transactions;

/// A connected client: its session, and the connection behind it.
///
/// Owned by the command thread.
public final class Client {

    private final Session session;
    private final ClientConnection connection;
    private final Transactions transactions;
    private final PubSub messages;
    private final Observability observability;
    private final ClientState state;
    private final long since;
    private long lastActive;
    private long bufferBytes;
    /// The bytes of replies to writes since its output was last small.
    private long writeReplies;

    /// @param transactions tracks the client's queued commands and watched keys
    /// @param messages tracks its subscriptions
    /// @param observability tracks whether it is in MONITOR mode
    /// @param now when it connected, Unix ms
    Client(Session session, ClientConnection connection, Transactions transactions, PubSub messages,
            Observability observability, long now) {
        this.session = session;
        this.connection = connection;
        this.transactions = transactions;
        this.messages = messages;
        this.observability = observability;
        this.state = ClientState.of(session);
        this.since = now;
        this.lastActive = now;
        state.connectThrough(connection);
    }

    public long id() {
        return session.id();
    }

    public Session session() {
        return session;
    }

    public ClientConnection connection() {
        return connection;
    }

    /// What the connection is for.
    public ClientType type() {
        ClientType role = state.role();
        return role == ClientType.NORMAL && messages.isListening(session) ? ClientType.PUBSUB : role;
    }

    public ClientState state() {
        return state;
    }

    /// Closes the connection. If `caller` is this client, it still gets the reply.
    void disconnect(Session caller) {
        if (session == caller) {
            caller.closeAfterReply();
        } else {
            connection.close();
        }
    }

    /// Redis's name for a client that belongs to no user.
    private String user() {
        return session.permissions() instanceof User user ? user.name().toLatin1() : "(superuser)";
    }

    /// Records that the client sent or received data.
    public void active(long now) {
        lastActive = now;
    }

    /// Records the size of its buffers, and returns the increase in bytes.
    long weigh(long bytes) {
        long growth = bytes - bufferBytes;
        bufferBytes = bytes;
        return growth;
    }

    /// Records a reply, by the length of the pending output before and after it.
    public void countReply(long before, long after) {
        if (before <= ClientBuffers.OWN) {
            writeReplies = 0;
        }
        if (after > ClientBuffers.OWN && state.lastCommand().filter(Client::mayWrite).isPresent()) {
            writeReplies += after - before;
        }
    }

    private static boolean mayWrite(Command command) {
        return command.has(CommandFlag.WRITE) || command.has(CommandFlag.MAY_REPLICATE) || command.name().equals("exec");
    }

    /// At most how many bytes of its buffers answer commands that may have changed data, such as LPOP.
    long pendingWriteReplies() {
        return Math.min(writeReplies, bufferBytes);
    }

    /// The size in bytes of the requests queued for EXEC.
    public long queuedBytes() {
        return transactions.queuedBytes(session);
    }

    /// The memory in bytes of its watched keys and subscriptions.
    public long rememberedBytes() {
        return transactions.watchedBytes(session) + messages.memory(session);
    }

    /// How many bytes its buffers take.
    long bufferBytes() {
        return bufferBytes;
    }

    long ageSeconds(long now) {
        return (now - since) / 1000;
    }

    /// The time since it last sent or received data, in ms.
    public long idle(long now) {
        return Math.max(0, now - lastActive);
    }

    /// The client's line in CLIENT LIST. All values are real except the file descriptor, which Java does not expose.
    ///
    /// @param buffers [ClientConnection#buffers()], plus the running request
    public String describe(long now, ClientBuffers buffers) {
        return "id=" + id() + " addr=" + connection.address() + " laddr=" + connection.localAddress() + " fd=-1"
                + " name=" + state.name().toLatin1() + " age=" + ageSeconds(now) + " idle=" + idle(now) / 1000
                + " flags=" + flags(state) + " db=" + session.database() + " " + messages.describe(session)
                + " multi=" + transactions.queued(session) + " " + buffers
                + " events=" + connection.awaited() + " cmd=" + state.lastCommand().map(Command::fullName).orElse("NULL")
                + " user=" + user() + " redir=" + messages.tracking().redirect(session)
                + " resp=" + (session.version() == RespVersion.RESP3 ? 3 : 2)
                + " lib-name=" + state.libraryName().toLatin1() + " lib-ver=" + state.libraryVersion().toLatin1();
    }

    private String flags(ClientState state) {
        String flags = (observability.isMonitor(session) ? "O" : "")
                + (state.role() == ClientType.REPLICA ? "S" : state.role() == ClientType.MASTER ? "M" : "")
                + (messages.isListening(session) ? "P" : "")
                + (transactions.queued(session) >= 0 ? "x" : "")
                + (state.isPostponed() || session.isBlocked() ? "b" : "")
                + (transactions.isOutdated(session) ? "d" : "")
                + (session.isClosing() ? "c" : "")
                + (connection.isUnixSocket() ? "U" : "")
                + messages.tracking().letters(session)
                + (state.isEvictionProof() ? "e" : "")
                + (state.isTouchless() ? "T" : "");
        return flags.isEmpty() ? "N" : flags;
    }
}
