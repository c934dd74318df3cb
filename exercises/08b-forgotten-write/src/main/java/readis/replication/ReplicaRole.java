package readis.replication;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import readis.persistence.Notices;
import readis.protocol.Request;
import readis.replication.Handshake.Outcome;
import readis.replication.MasterLink.Connecting;
import readis.replication.MasterLink.Disconnected;
import readis.replication.MasterLink.FullSync;
import readis.replication.MasterLink.Handshaking;
import readis.replication.MasterLink.Loading;
import readis.replication.MasterLink.Received;
import readis.replication.MasterLink.Streaming;
import readis.replication.MasterLink.Transferring;

/// The replica's side of replication: connects to the master, resynchronizes, and applies the stream.
///
/// [MasterLink] draws the states; this class holds the transitions. A replica always asks for the bytes after its own
/// [offset][ReplicationHistory#offset], and the master chooses between a partial and a full resync.
///
/// Bad input from the master closes the link. An event that is impossible in the current state is a bug in the caller, and
/// throws [IllegalStateException].
///
/// Owned by the command thread.
final class ReplicaRole {

    private final ReplicationHistory history;
    private final MasterRole replicas;
    private final Failover failover;
    private final ReplicationSettings settings;
    private final LongSupplier port;
    private final Dataset dataset;
    private final Notices notices;
    private final Consumer<ReplicationAction> actions;
    private Optional<MasterAddress> master = Optional.empty();
    private MasterLink link = new Disconnected();
    private MasterStream stream = new MasterStream();
    private Optional<PendingAcks> acks = Optional.empty();
    private boolean mayContinue;
    private long lastReceived;
    private long downSince;

    /// @param replicas this server's own replicas, to which it forwards the stream
    /// @param port this server's listening port
    ReplicaRole(ReplicationHistory history, MasterRole replicas, Failover failover, ReplicationSettings settings,
            LongSupplier port, Dataset dataset, Notices notices, Consumer<ReplicationAction> actions) {
        this.history = history;
        this.replicas = replicas;
        this.failover = failover;
        this.settings = settings;
        this.port = port;
        this.dataset = dataset;
        this.notices = notices;
        this.actions = actions;
    }

    /// The master, if this server is a replica.
    Optional<MasterAddress> master() {
        return master;
    }

    MasterLink link() {
        return link;
    }

    LinkState state() {
        return link.reported();
    }

    /// When the master last sent anything, in Unix ms.
    long lastReceived() {
        return lastReceived;
    }

    /// When the link went down, in Unix ms; 0 if it is up or never was.
    long downSince() {
        return downSince;
    }

    /// Whether the replication ID and offset describe the data set, so that a partial resync may succeed (Redis:
    /// `cached_master`).
    boolean mayContinue() {
        return mayContinue;
    }

    /// How much of the stream has been received, applied or not (Redis: `read_reploff`).
    long readOffset() {
        return history.offset() + stream.incomplete() + stream.postponed();
    }

    /// The only place where the link changes its state.
    ///
    /// @throws IllegalStateException if `next` cannot follow the current state
    private void enter(MasterLink next) {
        if (!next.canFollow(link)) {
            throw illegal("Transition to " + next.getClass().getSimpleName());
        }
        link = next;
        acks = next.equals(new Streaming(true)) ? Optional.of(new PendingAcks(dataset)) : Optional.empty();
    }

    /// Starts as a replica.
    ///
    /// @param hasPosition whether the data set came from a file with a replication ID and offset
    void start(MasterAddress address, boolean hasPosition, long now) {
        follow(address, now);
        mayContinue = hasPosition;
    }

    /// REPLICAOF. A former master keeps its replication ID and offset, so a partial resync may succeed.
    void follow(MasterAddress address, long now) {
        actions.accept(new ReplicationAction.ChangeRole(Optional.of(address)));
        leaveMaster(now);
        mayContinue |= master.isEmpty() && !(link instanceof Loading);
        master = Optional.of(address);
        connect(now);
    }

    /// REPLICAOF NO ONE: continues the history under a new replication ID.
    void promote(long now) {
        leaveMaster(now);
        actions.accept(new ReplicationAction.ChangeRole(Optional.empty()));
        master = Optional.empty();
        stream = new MasterStream(); // the old one may hold most of a large value
        downSince = 0;
        history.fork();
        notices.notice("Setting secondary replication ID to %s, valid up to offset: %s. New replication ID is %s"
                .formatted(history.secondId(), history.secondEnd() + 1, history.id()));
    }

    /// Discards even a complete snapshot, which would otherwise erase what clients write from now on.
    private void leaveMaster(long now) {
        if (link instanceof Transferring || link instanceof Received) {
            notices.notice("Full sync canceled: this server no longer follows " + master.orElseThrow());
        }
        disconnect(now);
        if (link instanceof Received) {
            actions.accept(new ReplicationAction.DiscardSnapshot());
            enter(new Disconnected());
        }
    }

    /// Connects, unless a snapshot has to be loaded first.
    private void connect(long now) {
        if (link instanceof Disconnected) {
            notices.notice("Connecting to MASTER " + master.orElseThrow());
            actions.accept(new ReplicationAction.Connect(master.orElseThrow()));
            enter(new Connecting());
            lastReceived = now;
            notices.notice("MASTER <-> REPLICA sync started");
        }
    }

    private void disconnect(long now) {
        if (link.isOpen()) {
            actions.accept(new ReplicationAction.Disconnect());
        }
        if (link instanceof Transferring) {
            actions.accept(new ReplicationAction.DiscardSnapshot());
        } else if (link instanceof Streaming) {
            downSince = now;
        }
        enter(link.closed());
    }

    /// The connection broke. A link that worked is reopened at once, while the backlog still holds the missing bytes.
    void lost(String reason, long now) {
        boolean worked = link.isOpen() && state().compareTo(LinkState.SYNC) >= 0;
        notices.warning((worked ? "Connection with master lost. Cause: " : "Error condition on socket for SYNC: ") + reason);
        disconnect(now);
        if (worked) {
            connect(now);
        }
    }

    /// The TCP connection is established: starts the handshake.
    void connected(long now) {
        if (!(link instanceof Connecting)) {
            throw illegal("MasterConnected");
        }
        lastReceived = now;
        enter(new Handshaking(new Handshake(settings, port.getAsLong(), psync(), this::send, notices)));
        stream = new MasterStream();
    }

    private Request psync() {
        if (!mayContinue) {
            return Request.of("PSYNC", "?", "-1");
        }
        String id = history.id().digits();
        String next = String.valueOf(readOffset() + 1);
        return failover.isInProgress() ? Request.of("PSYNC", id, next, "FAILOVER") : Request.of("PSYNC", id, next);
    }

    private void send(Request request) {
        actions.accept(new ReplicationAction.SendToMaster(request));
    }

    /// Handles bytes from the master. One buffer may span several states: `+CONTINUE` and the first commands, for example.
    void receive(ByteBuffer bytes, long now) {
        lastReceived = now;
        while (bytes.hasRemaining() && link.isOpen()) {
            switch (link) {
                case Handshaking(Handshake handshake) -> handshake.take(bytes).ifPresent(end -> finishHandshake(end, now));
                case Transferring(FullSync sync) -> receiveSnapshot(sync, bytes, now);
                case Received _, Loading _ -> stream.postpone(bytes);
                case Streaming _ -> applyNext(bytes, now);
                case Disconnected _, Connecting _ -> throw illegal("MasterSent");
            }
        }
        if (isBufferFull()) {
            actions.accept(new ReplicationAction.HoldMaster(true));
        }
    }

    /// Whether a pause has postponed so much of the stream that reading stops.
    private boolean isBufferFull() {
        return link instanceof Streaming && stream.postponed() > settings.backlogSize().value();
    }

    void resumeAfterPause(long now) {
        if (link instanceof Streaming && stream.postponed() > 0) {
            actions.accept(new ReplicationAction.HoldMaster(false));
            stream.takeWaiting().ifPresent(this::apply);
            receive(stream.takePostponed(), now);
        }
    }

    private void finishHandshake(Outcome outcome, long now) {
        failover.onPsyncReply(outcome);
        switch (outcome) {
            case Outcome.Continue(Optional<ReplicationId> id) when mayContinue -> acceptPartialResync(id, now);
            case Outcome.FullResync position -> startFullSync(Optional.of(position));
            case Outcome.Unsupported() when !failover.isRefused() -> {
                notices.notice("Retrying with SYNC...");
                send(Request.of("SYNC"));
                startFullSync(Optional.empty());
            }
            default -> disconnect(now);
        }
    }

    /// If the master has a new replication ID, this server's own replicas must reconnect to learn it.
    private void acceptPartialResync(Optional<ReplicationId> id, long now) {
        id.filter(announced -> !announced.equals(history.id())).ifPresent(announced -> {
            notices.notice("Master replication ID changed to " + announced);
            history.rename(announced);
            replicas.dropAll(now);
        });
        notices.notice("MASTER <-> REPLICA sync: Master accepted a Partial Resynchronization.");
        startStreaming(true);
    }

    private void startStreaming(boolean sendsAcks) {
        enter(new Streaming(sendsAcks));
        downSince = 0;
        history.keepBacklog(settings.backlogSize().value());
    }

    private void startFullSync(Optional<Outcome.FullResync> position) {
        boolean isSameHistory = position.filter(announced -> announced.id().equals(history.id())).isPresent();
        actions.accept(new ReplicationAction.ReceiveSnapshot(isSameHistory));
        enter(new Transferring(new FullSync(position,
                new SnapshotReceiver(piece -> actions.accept(new ReplicationAction.StoreSnapshot(piece)), notices))));
    }

    private void receiveSnapshot(FullSync sync, ByteBuffer bytes, long now) {
        switch (sync.receiver().take(bytes)) {
            case COMPLETE -> {
                enter(new Received(sync, true));
                actions.accept(new ReplicationAction.LoadSnapshot());
            }
            case REFUSED -> disconnect(now);
            case WAITING, RECEIVING -> { }
        }
    }

    /// The old data set is being deleted, and its history with it: this server's own replicas need a full sync too.
    void datasetDiscarded(long now) {
        FullSync sync = link.fullSync().orElseThrow(() -> illegal("DatasetDiscarded"));
        boolean endedEarly = link instanceof Transferring;
        enter(new Loading(sync, link.isOpen()));
        mayContinue = false;
        replicas.dropAll(now);
        history.begin();
        if (endedEarly) {
            notices.warning("The snapshot from MASTER ended before its announced length or EOF marker.");
            disconnect(now);
        }
    }

    /// The snapshot is now the data set. Continues with the stream, or reconnects if the link closed meanwhile.
    void loaded(long now) {
        if (!(link instanceof Loading)) {
            datasetDiscarded(now);
        }
        FullSync sync = link.fullSync().orElseThrow();
        sync.position().ifPresent(position -> history.adopt(position.id(), position.offset()));
        mayContinue = true;
        notices.notice("MASTER <-> REPLICA sync: Finished with success");
        if (link.isOpen()) {
            startStreaming(sync.position().isPresent());
            scheduleAck();
            if (sync.position().isEmpty() && sync.receiver().total() == 0) {
                // After SYNC there is no offset to acknowledge, but a diskless master holds back the stream until an ACK.
                send(Request.of("REPLCONF", "ACK", "0"));
            }
            receive(stream.takePostponed(), now);
        } else {
            enter(new Disconnected());
            master.ifPresentOrElse(_ -> connect(now), history::fork);
        }
    }

    /// The retry waits for the next [tick][#tick]: it may fail again, and each attempt costs the master a snapshot.
    void failedToLoad(String reason, long now) {
        notices.warning(reason);
        disconnect(now);
        enter(new Disconnected());
    }

    private void applyNext(ByteBuffer bytes, long now) {
        stream.next(bytes).ifPresent(this::apply);
        if (stream.isBroken()) {
            notices.warning("Protocol error in the stream from MASTER: discarding the cached master state.");
            mayContinue = false;
            disconnect(now);
        }
    }

    private void apply(MasterStream.Unit unit) {
        if (dataset.mustWait(unit.requests())) {
            stream.postpone(unit);
            actions.accept(new ReplicationAction.Postpone(unit.requests()));
            return;
        }
        if (isGetAck(unit.requests().getFirst())) {
            acks.ifPresent(pending -> pending.request(history.offset()));
        } else {
            actions.accept(new ReplicationAction.Apply(unit.requests()));
        }
        replicas.forward(unit.requests(), unit.bytes());
    }

    static boolean isGetAck(Request request) {
        return request.size() == 3 && request.name().equalsIgnoreCase("replconf")
                && request.word(1).equalsIgnoreCase("getack");
    }

    void scheduleAck() {
        acks.ifPresent(PendingAcks::schedule);
    }

    boolean isAckDue() {
        return acks.filter(PendingAcks::isDue).isPresent();
    }

    /// Sends the ACKs that are due. Call it after the AOF has been written.
    void flushAck() {
        acks.ifPresent(pending -> pending.take(history.offset()).forEach(this::send));
    }

    /// Once per second: reconnects, times out a silent master, and sends a heartbeat (Redis: `replicationCron`).
    void tick(long now) {
        switch (link) {
            case Disconnected _ -> connect(now);
            case Received _, Loading _ -> actions.accept(new ReplicationAction.KeepMasterAlive());
            case Connecting _, Handshaking _ -> checkTimeout("Timeout connecting to the MASTER...", now);
            case Transferring _ -> checkTimeout("Timeout receiving bulk data from MASTER... Raise repl-timeout.", now);
            case Streaming _ -> {
                scheduleAck();
                checkTimeout("MASTER timeout: no data nor PING received...", now);
            }
        }
    }

    private void checkTimeout(String warning, long now) {
        if (now - lastReceived > settings.timeoutMillis() && !isBufferFull()) {
            notices.warning(warning);
            lost("timeout", now);
            connect(now);
        }
    }

    private IllegalStateException illegal(String event) {
        return new IllegalStateException(event + " in state " + link.getClass().getSimpleName());
    }
}
