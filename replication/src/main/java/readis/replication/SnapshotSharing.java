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

/// The master's side of a full sync. One snapshot serves all waiting replicas (Redis: `startBgsaveForReplication`,
/// `updateSlavesWaitingBgsave`).
///
/// A snapshot shows the data at one offset, and the backlog keeps the stream from there until each replica has received it.
/// So a replica's history is a prefix of its master's (law REP-1).
///
/// A diskless snapshot goes straight to the sockets, at the pace of the slowest replica. Otherwise it is written to a file,
/// which each replica receives at its own pace.
///
/// Owned by the command thread.
final class SnapshotSharing {

    /// The snapshot that is being written.
    ///
    /// @param offset the offset of history `id` that it shows
    /// @param mark the EOF marker of a diskless snapshot
    private record Running(boolean isDiskless, SnapshotFilter filter, ReplicationId id, long offset, String mark) {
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

    /// @param stream must emit SELECT again after a snapshot starts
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

    /// Attaches a replica to the file being written, or queues it for the next snapshot.
    void add(AttachedReplica replica, long now) {
        replica.state = State.WAITING;
        replica.waitingSince = now;
        replica.lastReceived = now;
        replica.lastDrained = now;
        if (running.filter(snapshot -> mayJoin(replica, snapshot)).isPresent()) {
            notices.notice("Waiting for end of BGSAVE for SYNC");
            join(replica);
        } else if (running.isPresent()) {
            notices.notice("Can't attach the replica to the current BGSAVE. Waiting for next BGSAVE for SYNC");
        } else if (isDiskless(replica) && settings.disklessDelay().value() > 0) {
            notices.notice("Delay next BGSAVE for diskless SYNC, so that more replicas can join (repl-diskless-sync-delay)");
        } else {
            begin();
        }
    }

    /// A replica can join a file snapshot late if the backlog still holds everything written since it started.
    private boolean mayJoin(AttachedReplica replica, Running snapshot) {
        return !snapshot.isDiskless() && snapshot.filter().equals(replica.filter) && snapshot.id().equals(history.id())
                && history.backlog().filter(kept -> kept.covers(snapshot.offset())).isPresent();
    }

    /// A filtered snapshot must never replace the RDB file.
    private boolean isDiskless(AttachedReplica replica) {
        return replica.supportsEof && (settings.isDiskless().value() || !replica.filter.equals(SnapshotFilter.ALL));
    }

    /// Requests a snapshot for the first waiting replica and all others with the same filter.
    private void begin() {
        List<AttachedReplica> waiting = in(State.WAITING);
        if (!waiting.isEmpty() && running.isEmpty()) {
            SnapshotFilter filter = waiting.getFirst().filter;
            boolean isDiskless = waiting.stream().filter(replica -> replica.filter.equals(filter))
                    .allMatch(this::isDiskless);
            wanted = Optional.of(new BeginSnapshot(isDiskless, filter));
            actions.accept(wanted.get());
        }
    }

    private List<AttachedReplica> in(State state) {
        return replicas.stream().filter(replica -> replica.state == state).toList();
    }

    /// The requested snapshot has started, at the current offset.
    void began() {
        BeginSnapshot begun = wanted.orElseThrow();
        notices.notice("Starting BGSAVE for SYNC with target: " + (begun.direct() ? "replicas sockets" : "disk"));
        stream.forgetSelectedDatabase();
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
        String answer = replica.usesSync ? "" : "+FULLRESYNC %s %s\r\n".formatted(history.id(), snapshot.offset());
        send(replica, answer + (snapshot.isDiskless() ? "$EOF:" + snapshot.mark() + "\r\n" : ""));
    }

    private void send(AttachedReplica replica, String text) {
        if (!text.isEmpty()) {
            replica.isDrained = false;
            actions.accept(new Send(replica.client(), ByteBuffer.wrap(Bytes.ofLatin1(text).toArray())));
        }
    }

    /// Whether every receiver's output buffer has drained.
    boolean isReadyForPiece() {
        return in(State.SNAPSHOT).stream().allMatch(replica -> replica.isDrained);
    }

    void pass(ByteBuffer piece) {
        for (AttachedReplica replica : in(State.SNAPSHOT)) {
            replica.isDrained = false;
            actions.accept(new Send(replica.client(), piece.duplicate()));
        }
    }

    /// The snapshot is complete: sends the EOF marker, or the file.
    void completed(long size, long now) {
        Running snapshot = running.orElseThrow();
        running = Optional.empty();
        if (snapshot.isDiskless()) {
            notices.notice("Diskless rdb transfer, done writing the snapshot, %s replicas still up."
                    .formatted(in(State.SNAPSHOT).size()));
        }
        for (AttachedReplica replica : in(State.SNAPSHOT)) {
            if (snapshot.isDiskless()) {
                send(replica, snapshot.mark());
                replica.isStreamHeld = true;
                finish(replica, now);
            } else {
                replica.state = State.FILE;
                send(replica, "$%s\r\n".formatted(size));
                actions.accept(new SendSnapshotFile(replica.client()));
            }
        }
        begin();
    }

    /// Puts a replica online. Its ACK timeout starts now, however long the transfer took (Redis: `replicaPutOnline`).
    void finish(AttachedReplica replica, long now) {
        replica.state = State.ONLINE;
        replica.lastReceived = now;
        if (replica.wantsOnlySnapshot) {
            notices.notice("RDB transfer completed, rdb only replica (" + replica.name()
                    + ") should be disconnected asap");
        } else {
            replica.awaitsFirstAck = !replica.usesSync;
            notices.notice("Synchronization with replica " + replica.name() + " succeeded");
        }
    }

    /// Whether this replica receives nothing yet, and needs keepalives.
    boolean isWaiting(AttachedReplica replica) {
        return replica.state == State.WAITING
                || replica.state == State.SNAPSHOT && running.filter(Running::isDiskless).isEmpty();
    }

    /// The snapshot failed: returns the replicas that depended on it.
    List<AttachedReplica> failed(String reason) {
        running = Optional.empty();
        List<AttachedReplica> affected = in(State.SNAPSHOT);
        if (!affected.isEmpty()) {
            notices.warning("SYNC failed. " + reason);
        }
        return affected;
    }

    /// A replica has disconnected: cancels the snapshot if no other needs it.
    void left() {
        if (running.isEmpty() || !in(State.SNAPSHOT).isEmpty()) {
            return;
        }
        boolean isDiskless = running.get().isDiskless();
        if (isDiskless) {
            notices.warning("Diskless rdb transfer, last replica dropped, canceling the snapshot.");
            running = Optional.empty();
        }
        actions.accept(new CancelSnapshot(isDiskless));
    }

    /// Once per second: starts a snapshot if enough replicas are waiting, or the delay has passed.
    void tick(long now) {
        List<AttachedReplica> waiting = in(State.WAITING);
        long enough = settings.disklessMaxReplicas().value();
        long delay = settings.isDiskless().value() ? settings.disklessDelay().value() * 1000 : 0;
        Predicate<AttachedReplica> isOverdue = replica -> now - replica.waitingSince >= delay;
        if (enough > 0 && waiting.size() >= enough || waiting.stream().anyMatch(isOverdue)) {
            begin();
        }
    }
}
