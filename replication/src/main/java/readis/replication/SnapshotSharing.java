package readis.replication;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import readis.persistence.Notices;
import readis.protocol.Bytes;
import readis.replication.AttachedReplica.State;
import readis.replication.ReplicationAction.BeginSnapshot;
import readis.replication.ReplicationAction.CancelSnapshot;
import readis.replication.ReplicationAction.Send;
import readis.replication.ReplicationAction.SendSnapshotFile;
import readis.storage.EffectEncoder;

/// How replicas that lack too much get everything: one snapshot serves all that wait for it (Redis:
/// `startBgsaveForReplication`, `updateSlavesWaitingBgsave`).
///
/// A snapshot shows one moment, and the stream is kept from that moment on, until each replica has the snapshot and then
/// the stream. The snapshot goes straight from memory into the connections, as fast as the slowest of them; or into a file
/// first, which each replica then gets at its own speed.
///
/// Owned by the command thread.
final class SnapshotSharing {

    /// The snapshot that is being written.
    ///
    /// @param offset of the history at its moment
    /// @param mark what stands behind it when it is direct
    private record Running(boolean isDirect, SnapshotFilter filter, ReplicationId id, long offset, String mark) {
    }

    private final ReplicationHistory history;
    private final EffectEncoder stream;
    private final Collection<AttachedReplica> replicas;
    private final ReplicationSettings settings;
    private final RandomGenerator random;
    private final Notices notices;
    private final Consumer<ReplicationAction> actions;
    private Optional<BeginSnapshot> wanted = Optional.empty();
    private Optional<Running> running = Optional.empty();

    /// @param stream whose next effect must name its database once a snapshot has begun
    SnapshotSharing(ReplicationHistory history, EffectEncoder stream, Collection<AttachedReplica> replicas,
            ReplicationSettings settings, RandomGenerator random, Notices notices, Consumer<ReplicationAction> actions) {
        this.history = history;
        this.stream = stream;
        this.replicas = replicas;
        this.settings = settings;
        this.random = random;
        this.notices = notices;
        this.actions = actions;
    }

    /// This replica needs a snapshot: one that is being written into a file, or one that is still to begin.
    void add(AttachedReplica replica, long now) {
        replica.state = State.WAITING;
        replica.waitingSince = now;
        replica.lastHeard = now;
        replica.lastFree = now;
        if (running.filter(snapshot -> mayJoin(replica, snapshot)).isPresent()) {
            notices.notice("Waiting for end of BGSAVE for SYNC");
            join(replica);
        } else if (running.isPresent()) {
            notices.notice("Can't attach the replica to the current BGSAVE. Waiting for next BGSAVE for SYNC");
        } else if (isDirect(replica) && settings.directDelay().value() > 0) {
            notices.notice("Delay next BGSAVE for diskless SYNC");
        } else {
            begin();
        }
    }

    /// Whether this snapshot is a file, and the stream is still kept from its moment on.
    private boolean mayJoin(AttachedReplica replica, Running snapshot) {
        return !snapshot.isDirect() && snapshot.filter().equals(replica.filter) && snapshot.id().equals(history.id())
                && history.backlog().filter(kept -> kept.covers(snapshot.offset())).isPresent();
    }

    /// What is only a part of the data set never becomes a file.
    private boolean isDirect(AttachedReplica replica) {
        return replica.readsMarks && (settings.isDirect().value() || !replica.filter.equals(SnapshotFilter.ALL));
    }

    /// Asks for a snapshot that all can read which want the same as the first.
    private void begin() {
        List<AttachedReplica> waiting = in(State.WAITING);
        if (!waiting.isEmpty() && running.isEmpty()) {
            SnapshotFilter filter = waiting.getFirst().filter;
            boolean isDirect = waiting.stream().filter(replica -> replica.filter.equals(filter)).allMatch(this::isDirect);
            wanted = Optional.of(new BeginSnapshot(isDirect, filter));
            actions.accept(wanted.get());
        }
    }

    private List<AttachedReplica> in(State state) {
        return replicas.stream().filter(replica -> replica.state == state).toList();
    }

    /// The snapshot that was asked for has begun, and shows this moment.
    void began() {
        BeginSnapshot begun = wanted.orElseThrow();
        notices.notice("Starting BGSAVE for SYNC with target: " + (begun.direct() ? "replicas sockets" : "disk"));
        stream.selectAnew();
        String mark = begun.direct() ? ReplicationId.random(random).digits() : "";
        running = Optional.of(new Running(begun.direct(), begun.filter(), history.id(), history.offset(), mark));
        in(State.WAITING).stream().filter(replica -> replica.filter.equals(begun.filter())).forEach(this::join);
    }

    /// The requested snapshot cannot be written: sends the waiting replicas an error.
    void refused(String reason) {
        notices.warning("BGSAVE for replication failed: " + reason);
        for (AttachedReplica replica : in(State.WAITING)) {
            replica.state = State.REFUSED;
            send(replica, "-ERR BGSAVE failed, replication can't continue\r\n");
        }
    }

    private void join(AttachedReplica replica) {
        Running snapshot = running.orElseThrow();
        replica.state = State.SNAPSHOT;
        replica.sent = snapshot.offset();
        String answer = replica.isOld ? "" : "+FULLRESYNC %s %d\r\n".formatted(history.id(), snapshot.offset());
        send(replica, answer + (snapshot.isDirect() ? "$EOF:" + snapshot.mark() + "\r\n" : ""));
    }

    private void send(AttachedReplica replica, String text) {
        if (!text.isEmpty()) {
            replica.isFree = false;
            actions.accept(new Send(replica.client(), ByteBuffer.wrap(Bytes.ofLatin1(text).toArray())));
        }
    }

    /// Whether the next piece can come: all that was sent has left.
    boolean isReadyForPiece() {
        return in(State.SNAPSHOT).stream().allMatch(replica -> replica.isFree);
    }

    void pass(ByteBuffer piece) {
        for (AttachedReplica replica : in(State.SNAPSHOT)) {
            replica.isFree = false;
            actions.accept(new Send(replica.client(), piece.duplicate()));
        }
    }

    /// The snapshot is complete: what stands behind it follows, or the file with it.
    void completed(long size, long now) {
        Running snapshot = running.orElseThrow();
        running = Optional.empty();
        if (snapshot.isDirect()) {
            notices.notice("Diskless rdb transfer, done reading from pipe, %d replicas still up."
                    .formatted(in(State.SNAPSHOT).size()));
        }
        for (AttachedReplica replica : in(State.SNAPSHOT)) {
            if (snapshot.isDirect()) {
                send(replica, snapshot.mark());
                replica.mustConfirm = true;
                finish(replica, now);
            } else {
                replica.state = State.FILE;
                send(replica, "$%d\r\n".formatted(size));
                actions.accept(new SendSnapshotFile(replica.client()));
            }
        }
        begin();
    }

    /// This replica has the snapshot; the stream comes next.
    void finish(AttachedReplica replica, long now) {
        replica.state = State.ONLINE;
        replica.lastHeard = now;
        if (replica.wantsOnlySnapshot) {
            notices.notice("RDB transfer completed, rdb only replica (" + replica.name()
                    + ") should be disconnected asap");
        } else {
            replica.isUnproven = !replica.isOld;
            notices.notice("Synchronization with replica " + replica.name() + " succeeded");
        }
    }

    /// Whether this replica waits for something that it cannot see coming: an empty line now and then keeps it patient.
    boolean isWaiting(AttachedReplica replica) {
        return replica.state == State.WAITING
                || replica.state == State.SNAPSHOT && running.filter(Running::isDirect).isEmpty();
    }

    /// There will be no snapshot: gives those who have waited for it in vain.
    List<AttachedReplica> failed(String reason) {
        running = Optional.empty();
        List<AttachedReplica> disappointed = in(State.SNAPSHOT);
        if (!disappointed.isEmpty()) {
            notices.warning("SYNC failed. " + reason);
        }
        return disappointed;
    }

    /// A replica is gone: a snapshot that went only to it is of no use.
    void left() {
        if (running.isEmpty() || !in(State.SNAPSHOT).isEmpty()) {
            return;
        }
        boolean isDirect = running.get().isDirect();
        if (isDirect) {
            notices.warning("Diskless rdb transfer, last replica dropped, killing fork child.");
            running = Optional.empty();
        }
        actions.accept(new CancelSnapshot(isDirect));
    }

    /// A second has passed: begins a snapshot when enough replicas wait for it, or long enough.
    void tick(long now) {
        List<AttachedReplica> waiting = in(State.WAITING);
        long enough = settings.directReplicas().value();
        long delay = settings.isDirect().value() ? settings.directDelay().value() * 1000 : 0;
        Predicate<AttachedReplica> isOverdue = replica -> now - replica.waitingSince >= delay;
        if (enough > 0 && waiting.size() >= enough || waiting.stream().anyMatch(isOverdue)) {
            begin();
        }
    }
}
