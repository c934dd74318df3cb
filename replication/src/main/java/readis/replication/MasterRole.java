package readis.replication;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import readis.persistence.Notices;
import readis.protocol.Bytes;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.RequestEncoder;
import readis.protocol.WireBuffer;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;
import readis.replication.AttachedReplica.State;
import readis.replication.ReplicationAction.Answer;
import readis.replication.ReplicationAction.Drop;
import readis.replication.ReplicationAction.Send;
import readis.storage.Effect;
import readis.storage.EffectEncoder;
import readis.storage.Effects;

/// What a server does for its replicas: answers their PSYNC, and sends them the stream.
///
/// Each replica has a place in the [backlog][ReplicationBacklog] up to which it has been sent the stream. It gets the next
/// piece when the one before has left, so that what a slow replica lacks lies there once, and not in a buffer of its own.
///
/// Owned by the command thread.
final class MasterRole {

    private static final int LARGEST_PIECE = 256 * 1024;

    private final ReplicationHistory history;
    private final ReplicationSettings settings;
    private final Dataset dataset;
    private final Notices notices;
    private final Consumer<ReplicationAction> actions;
    private final LongFunction<String> hostOf;
    private final Map<Long, AttachedReplica> clients = new LinkedHashMap<>();
    private final SnapshotSharing snapshots;
    private final SyncRequests requests;
    private final EffectEncoder stream = new EffectEncoder(Effects.Audience.REPLICAS);
    private final WireBuffer encoded = new WireBuffer();
    private long aloneSince;

    /// @param isCutOff whether this server is a replica that has lost its own master
    /// @param hostOf from where a client is connected
    MasterRole(ReplicationHistory history, ReplicationSettings settings, BooleanSupplier isCutOff, Dataset dataset,
            LongFunction<String> hostOf, RandomGenerator random, Notices notices, Consumer<ReplicationAction> actions) {
        this.history = history;
        this.settings = settings;
        this.dataset = dataset;
        this.notices = notices;
        this.actions = actions;
        this.hostOf = hostOf;
        snapshots = new SnapshotSharing(history, stream, clients.values(), settings, random, notices, actions);
        requests = new SyncRequests(history, settings, isCutOff, dataset, snapshots, notices, actions);
    }

    SnapshotSharing snapshots() {
        return snapshots;
    }

    /// All that are attached, in the order in which they came.
    List<AttachedReplica> replicas() {
        return clients.values().stream().filter(AttachedReplica::isAttached).toList();
    }

    /// Whether this client has ever sent PSYNC, SYNC or REPLCONF.
    boolean knows(long client) {
        return clients.containsKey(client);
    }

    /// Whether this client is a replica.
    boolean isAttached(long client) {
        AttachedReplica replica = clients.isEmpty() ? null : clients.get(client);
        return replica != null && replica.isAttached();
    }

    /// Whether a replica is attached that is no Readis. Each request asks; mostly there is none at all.
    boolean hasForeignReplicas() {
        if (clients.isEmpty()) {
            return false;
        }
        for (AttachedReplica client : clients.values()) {
            if (client.isAttached() && !client.isReadis) {
                return true;
            }
        }
        return false;
    }

    /// How many replicas that get the stream are as `test` wants them.
    int count(Predicate<AttachedReplica> test) {
        int count = 0;
        for (AttachedReplica client : clients.values()) {
            count += client.state == State.ONLINE && test.test(client) ? 1 : 0;
        }
        return count;
    }

    /// How many replicas were heard lately enough to count for `min-replicas-to-write`.
    int countGood(long now) {
        long longest = settings.mostLagMillis();
        return count(replica -> now - replica.lastHeard <= longest);
    }

    /// How many bytes of the stream this client has not been sent yet; 0 when it gets none.
    long waiting(long client) {
        AttachedReplica replica = clients.get(client);
        return replica != null && replica.needsStream() ? history.offset() - replica.sent : 0;
    }

    boolean hasReplicas() {
        for (AttachedReplica client : clients.values()) {
            if (client.isAttached()) {
                return true;
            }
        }
        return false;
    }

    /// How replicas that came have been served.
    SyncRequests requests() {
        return requests;
    }

    /// The next effect names its database: replicas come that do not know it.
    void selectAnew() {
        stream.selectAnew();
    }

    /// The database in which the last effect happened.
    int database() {
        return stream.database();
    }

    /// What a command has done goes to the replicas.
    void propagate(List<Effect> group) {
        stream.encode(group, encoded);
        passOnEncoded();
    }

    /// Says something to all replicas that has nothing to do with a database.
    void say(Request request) {
        RequestEncoder.encode(request, encoded);
        passOnEncoded();
    }

    private void passOnEncoded() {
        encoded.last(encoded.length()).forEach(this::passOn);
        encoded.clear();
    }

    /// Appends to the stream.
    void passOn(ByteBuffer bytes) {
        history.append(bytes, needed());
    }

    /// From which offset on the stream must be kept for replicas.
    private long needed() {
        long needed = Long.MAX_VALUE;
        for (AttachedReplica client : clients.values()) {
            needed = client.needsStream() ? Math.min(needed, client.sent) : needed;
        }
        return needed;
    }

    /// PSYNC, SYNC or REPLCONF of a client.
    void answer(long client, Request request, long now) {
        AttachedReplica replica = clients.computeIfAbsent(client, id -> new AttachedReplica(id, hostOf.apply(id)));
        try {
            if (request.name().equalsIgnoreCase("replconf")) {
                configure(replica, request, now);
            } else if (!replica.isAttached()) {
                requests.answer(replica, request, now);
            }
        } catch (CommandException refused) {
            actions.accept(new Answer(client, refused.error()));
        }
    }

    private void configure(AttachedReplica replica, Request request, long now) {
        if (request.size() % 2 == 0) {
            throw new CommandException(Errors.SYNTAX);
        }
        if (request.size() > 1 && request.word(1).equalsIgnoreCase("ack")) {
            confirm(replica, request.word(2), now);
            replica.synced = request.size() > 4 && request.word(3).equalsIgnoreCase("fack")
                    ? Integers.parse(request.word(4)).orElse(-1) : -1;
        } else {
            ReplicaIntroduction.take(request, replica);
            actions.accept(new Answer(replica.client(), Reply.OK));
        }
    }

    /// The replica has applied so much. There is no reply: the stream would be broken by it.
    private void confirm(AttachedReplica replica, Bytes offset, long now) {
        OptionalLong applied = Integers.parse(offset);
        if (replica.isAttached() && applied.isPresent()) {
            replica.acknowledged = Math.max(replica.acknowledged, applied.getAsLong());
            replica.lastHeard = now;
            replica.mustConfirm = false;
            replica.isUnproven = false;
            feed(replica, now);
        }
    }

    /// A replica has sent something, be it only an empty line: it lives.
    void heard(long client, long now) {
        AttachedReplica replica = clients.get(client);
        if (replica != null) {
            replica.lastHeard = now;
        }
    }

    /// All that was sent to this replica has left.
    void took(long client, long now) {
        AttachedReplica replica = clients.get(client);
        if (replica != null) {
            replica.isFree = true;
            replica.lastFree = now;
            feed(replica, now);
        }
    }

    /// The stream has grown.
    void feedAll(long now) {
        if (hasForeignReplicas() && dataset.isOnlyForReadis()) {
            notices.warning("Disconnecting replicas that are no Readis: " + SyncRequests.ONLY_FOR_READIS);
            replicas().stream().filter(replica -> !replica.isReadis).forEach(replica -> drop(replica, now));
        }
        replicas().forEach(replica -> feed(replica, now));
    }

    private void feed(AttachedReplica replica, long now) {
        if (replica.state == State.ONLINE && replica.isFree && replica.wantsOnlySnapshot) {
            drop(replica, now);
        } else if (replica.takesStream() && replica.sent < history.offset()) {
            ByteBuffer piece = history.read(replica.sent, LARGEST_PIECE);
            replica.sent += piece.remaining();
            replica.isFree = false;
            actions.accept(new Send(replica.client(), piece));
        }
    }

    /// This replica has taken the whole file.
    void fileSent(long client, long now) {
        AttachedReplica replica = clients.get(client);
        if (replica != null) {
            snapshots.finish(replica, now);
            took(client, now);
        }
    }

    /// The client is gone.
    void left(long client, long now) {
        AttachedReplica gone = clients.remove(client);
        if (gone != null && gone.isAttached()) {
            if (gone.isUnproven) {
                notices.warning("Replica " + gone.name() + " has left right after it got the snapshot. Redis 7.0 and older "
                        + "cannot read it, unless rdb-save-version is 10.");
            }
            aloneSince = now;
            snapshots.left();
            history.trim(needed());
        }
    }

    /// Closes all connections: the history has another name from now on, or is another one.
    void dropAll(long now) {
        replicas().forEach(replica -> drop(replica, now));
    }

    private void drop(AttachedReplica replica, long now) {
        actions.accept(new Drop(replica.client()));
        left(replica.client(), now);
    }

    void snapshotFailed(String reason, long now) {
        snapshots.failed(reason).forEach(replica -> drop(replica, now));
    }

    /// A second has passed.
    void tick(boolean isMaster, long now) {
        for (AttachedReplica replica : replicas()) {
            if (replica.isFree) {
                replica.lastFree = now;
            }
            if (replica.state == State.REFUSED) {
                drop(replica, now);
            } else if (snapshots.isWaiting(replica)) {
                actions.accept(new Send(replica.client(), ByteBuffer.wrap(new byte[] {'\n'})));
            } else if (replica.isSilent(now, settings.timeoutMillis())) {
                notices.warning("Disconnecting timedout replica (%s sync): %s".formatted(
                        replica.state == State.ONLINE ? "streaming" : "full", replica.name()));
                drop(replica, now);
            }
        }
        snapshots.tick(now);
        forgetBacklog(isMaster, now);
    }

    /// Without replicas the backlog is kept only for a while, and with it the history: what comes next is in no stream.
    private void forgetBacklog(boolean isMaster, long now) {
        long seconds = settings.backlogSeconds().value();
        boolean isUseful = !isMaster || seconds == 0 || hasReplicas() || (now - aloneSince) / 1000 <= seconds;
        if (!isUseful && history.backlog().isPresent()) {
            history.begin();
            notices.notice("Replication backlog freed after %d seconds without connected replicas.".formatted(seconds));
        }
    }

    /// From now on the backlog is forgotten some time after `now`, unless replicas come.
    void beginAlone(long now) {
        aloneSince = now;
    }
}
