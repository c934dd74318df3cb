package readis.server.client;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import readis.observability.ClientNames;
import readis.protocol.Bytes;
import readis.protocol.command.Session;
import readis.server.process.Log;
import readis.server.process.MemoryReserve;

/// All connected clients, in the order in which they connected, and the memory of their buffers.
///
/// Owned by the command thread.
public final class Clients implements ClientNames {

    private static final Log LOG = Log.of(Clients.class);

    private final Map<Long, Client> connected = new LinkedHashMap<>();
    private final RecentPeak inputPeak = new RecentPeak();
    private final RecentPeak outputPeak = new RecentPeak();
    private final Map<Long, Long> replicaBuffers = new LinkedHashMap<>();
    private final Queue<Runnable> heldReplies = new ArrayDeque<>();
    private long bufferBytes;
    private long outputBytes;

    public void add(Client client) {
        connected.put(client.id(), client);
    }

    void remove(Client client) {
        if (connected.remove(client.id()) != null) {
            bufferBytes += client.weigh(0);
            replicaBuffers.remove(client.id());
        }
    }

    /// Holds back the reply of a client without a socket, such as the admin console: `send` runs when the round's other
    /// replies are sent.
    public void holdReply(Runnable send) {
        heldReplies.add(send);
    }

    public boolean hasHeldReplies() {
        return !heldReplies.isEmpty();
    }

    /// To be called only after the AOF has been written.
    public void sendHeldReplies() {
        while (hasHeldReplies()) {
            heldReplies.remove().run();
        }
    }

    /// Records the current buffer sizes of `client`.
    ///
    /// @throws OutOfMemoryError if they are large and have grown until the heap is nearly full; the client must be closed
    public void weigh(Client client, ClientBuffers buffers) {
        boolean isReplica = client.state().role() == ClientType.REPLICA;
        long growth = client.weigh(isReplica ? 0 : buffers.total());
        bufferBytes += growth;
        if (isReplica && connected.containsKey(client.id())) {
            replicaBuffers.put(client.id(), buffers.total());
        }
        inputPeak.note(buffers.input() + buffers.spare() + buffers.words());
        outputPeak.note(buffers.capacity());
        if (growth > 0) {
            MemoryReserve.requireRoomAfter(buffers.total());
        }
    }

    /// Counts bytes that are added to the output of any client.
    public void countOutput(long bytes) {
        outputBytes += bytes;
    }

    /// The sum of [#countOutput] in this round.
    public long outputBytes() {
        return outputBytes;
    }

    /// To be called when the round's replies have been sent.
    public void resetOutputBytes() {
        outputBytes = 0;
    }

    /// Ages the recent peaks to `now`, in Unix ms.
    public void turn(long now) {
        inputPeak.turn(now);
        outputPeak.turn(now);
    }

    /// The largest recent input buffer of any client, in bytes.
    public long inputPeak() {
        return inputPeak.max();
    }

    /// The largest recent output buffer of any client, in bytes.
    public long outputPeak() {
        return outputPeak.max();
    }

    /// The memory of all client buffers, except those of replicas: as in Redis, these never cause an eviction.
    public long bufferBytes() {
        return bufferBytes;
    }

    /// The memory of the replicas' own buffers.
    public long replicaBufferBytes() {
        return replicaBuffers.values().stream().mapToLong(Long::longValue).sum();
    }

    public Optional<Client> find(long id) {
        return Optional.ofNullable(connected.get(id));
    }

    /// The session of the client called `id`, if it is connected.
    public Optional<Session> session(long id) {
        return find(id).map(Client::session);
    }

    @Override
    public String address(Session session) {
        return find(session.id()).map(client -> client.connection().address()).orElse("");
    }

    @Override
    public boolean isUnixSocket(Session session) {
        return find(session.id()).filter(client -> client.connection().isUnixSocket()).isPresent();
    }

    @Override
    public boolean isObserver(Session session) {
        return ClientState.of(session).isObserver();
    }

    @Override
    public Bytes name(Session session) {
        return ClientState.of(session).name();
    }

    public Collection<Client> all() {
        return connected.values();
    }

    public int count() {
        return connected.size();
    }

    /// The number of clients, excluding replicas.
    public long countServed() {
        return all().stream().filter(client -> client.state().role() != ClientType.REPLICA).count();
    }

    /// Disconnects clients whose output exceeds the hard limit, or has exceeded the soft limit for too long.
    public void closeOverLimit() {
        List<Client> slow = connected.values().stream().filter(client -> client.connection().isOverLimit()).toList();
        slow.forEach(client -> client.connection().closeOverLimit());
    }

    /// Disconnects normal clients that have been idle for more than `limit` ms; 0 means no limit. Subscribers are exempt,
    /// because they are expected to be idle.
    public void closeIdle(long now, long limit) {
        if (limit == 0) {
            return;
        }
        List<Client> idle = connected.values().stream()
                .filter(client -> client.type() == ClientType.NORMAL && client.idle(now) > limit
                        && !client.state().isPostponed() && !client.session().isBlocked()).toList();
        idle.forEach(client -> {
            LOG.verbose("Closing idle client");
            client.connection().close();
        });
    }
}
