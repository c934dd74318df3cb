package readis.replication;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import readis.persistence.Notices;
import readis.persistence.rdb.ReplicationPosition;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.storage.Effect;
import readis.storage.Effects;

/// One server, as replication sees it: a state machine that gets events and says what is to be done.
///
/// It opens no socket and reads no clock. So a test runs a dozen of them in one thread, over a network that loses, delays
/// and cuts.
///
/// Every server has both roles: a replica may have replicas of its own, and passes its master's stream on to them. Both
/// roles share one [history][ReplicationHistory].
///
/// Owned by the command thread.
public final class ReplicationNode implements Effects.Listener {

    private static final Request PING = Request.of("PING");

    private final ReplicationSettings settings;
    private final Dataset dataset;
    private final ReplicationHistory history;
    private final MasterRole masterRole;
    private final Failover failover;
    private final ReplicaRole replicaRole;
    private final Notices notices;
    private List<ReplicationAction> actions = new ArrayList<>();
    private long seconds;

    /// A master without replicas.
    ///
    /// @param port on which this server listens
    /// @param hostOf from where a client is connected
    /// @param random draws the ids of histories
    ReplicationNode(ReplicationSettings settings, LongSupplier port, LongFunction<String> hostOf, Dataset dataset,
            RandomGenerator random, Notices notices) {
        this.settings = settings;
        this.dataset = dataset;
        history = new ReplicationHistory(random);
        this.notices = notices;
        masterRole = new MasterRole(history, settings, this::isCutOff, dataset, hostOf, random, notices, this::act);
        failover = new Failover(history, masterRole, notices, this::act);
        settings.backlogSize().onChange(history::resizeBacklog);
        replicaRole = new ReplicaRole(history, masterRole, failover, settings, port, dataset, notices, this::act);
    }

    /// Whether this is a replica without a link to its master.
    boolean isCutOff() {
        return !isMaster() && replicaRole.state() != LinkState.CONNECTED;
    }

    private void act(ReplicationAction action) {
        actions.add(action);
    }

    ReplicationHistory history() {
        return history;
    }

    MasterRole masterRole() {
        return masterRole;
    }

    ReplicaRole replicaRole() {
        return replicaRole;
    }

    Failover failover() {
        return failover;
    }

    public boolean isMaster() {
        return replicaRole.master().isEmpty();
    }

    /// Learns of `event`, which happens at `now` (Unix ms); gives what is to be done, in this order.
    public List<ReplicationAction> on(ReplicationEvent event, long now) {
        handle(event, now);
        advanceFailover(now);
        List<ReplicationAction> result = actions;
        actions = new ArrayList<>();
        return result;
    }

    private void handle(ReplicationEvent event, long now) {
        switch (event) {
            case ReplicationEvent.Started started -> start(started.position(), started.master(), now);
            case ReplicationEvent.SecondPassed() -> tick(now);
            case ReplicationEvent.StreamGrew() -> flush(now);
            case ReplicationEvent.Follow(MasterAddress master) -> replicaRole.follow(master, now);
            case ReplicationEvent.Promote() -> promote(now);
            case ReplicationEvent.FailoverWanted wanted -> failover.begin(wanted);
            case ReplicationEvent.FailoverUnwanted() -> endFailover("Failover manually aborted", now);
            case ReplicationEvent.MomentPassed() -> { }
            case ReplicationEvent.MasterConnected() -> replicaRole.connected(now);
            case ReplicationEvent.MasterSent(ByteBuffer bytes) -> replicaRole.receive(bytes, now);
            case ReplicationEvent.PauseEnded() -> replicaRole.resumeAfterPause(now);
            case ReplicationEvent.MasterLost(String reason) -> replicaRole.lost(reason, now);
            case ReplicationEvent.DatasetDiscarded() -> replicaRole.datasetDiscarded(now);
            case ReplicationEvent.SnapshotLoaded() -> replicaRole.loaded(now);
            case ReplicationEvent.SnapshotUnusable(String reason) -> replicaRole.failedToLoad(reason, now);
            case ReplicationEvent.ClientAsked(long client, Request request) -> ask(client, request, now);
            case ReplicationEvent.ReplicaHeard(long replica) -> masterRole.heard(replica, now);
            case ReplicationEvent.ReplicaTook(long replica) -> masterRole.took(replica, now);
            case ReplicationEvent.ClientLeft(long client) -> masterRole.left(client, now);
            case ReplicationEvent.SnapshotBegan() -> masterRole.snapshots().began();
            case ReplicationEvent.SnapshotRefused(String reason) -> masterRole.snapshots().refused(reason);
            case ReplicationEvent.SnapshotPiece(ByteBuffer bytes) -> masterRole.snapshots().pass(bytes);
            case ReplicationEvent.SnapshotCompleted(long size) -> masterRole.snapshots().completed(size, now);
            case ReplicationEvent.SnapshotFailed(String reason) -> masterRole.snapshotFailed(reason, now);
            case ReplicationEvent.SnapshotFileSent(long replica) -> masterRole.fileSent(replica, now);
        }
    }

    private void flush(long now) {
        replicaRole.flushAck();
        masterRole.feedAll(now);
    }

    private void advanceFailover(long now) {
        failover.next(now).ifPresent(successor -> replicaRole.follow(successor, now));
        if (failover.isRefused()) {
            endFailover("Failover target rejected psync request", now);
        }
    }

    /// Somebody has to be the master: this server again, if it is none any more.
    private void endFailover(String reason, long now) {
        failover.abort(reason);
        promote(now);
    }

    /// A replica goes on where it stood. A master begins a history of its own, since it may have lost its last writes; but
    /// the replicas that have no more than it can go on, too.
    private void start(Optional<ReplicationPosition> position, Optional<MasterAddress> master, long now) {
        position.ifPresent(known -> history.adopt(new ReplicationId(known.id()), known.offset()));
        if (master.isPresent()) {
            replicaRole.start(master.get(), position.isPresent(), now);
        } else if (position.isPresent()) {
            history.fork();
            history.keepBacklog(settings.backlogSize().value());
            masterRole.beginAlone(now);
        }
    }

    /// Where in its history the data set stands: unknown when nobody could go on from there.
    ///
    /// @param selected the database that the master's stream has selected, if this is a replica
    Optional<ReplicationPosition> position(int selected) {
        boolean isKnown = isMaster() ? history.backlog().isPresent() : replicaRole.mayContinue();
        return isKnown ? Optional.of(new ReplicationPosition(history.id().digits(), history.offset(),
                isMaster() ? masterRole.database() : selected)) : Optional.empty();
    }

    /// GETACK asks this server as a replica, and everything else as a master.
    private void ask(long client, Request request, long now) {
        if (ReplicaRole.isGetAck(request)) {
            replicaRole.scheduleAck();
            return;
        }
        boolean synchronizes = !request.name().equalsIgnoreCase("replconf") && !masterRole.isAttached(client);
        Optional<Reply.Error> refusal = synchronizes ? takeOver(request, now) : Optional.empty();
        refusal.ifPresentOrElse(error -> act(new ReplicationAction.Answer(client, error)),
                () -> masterRole.answer(client, request, now));
    }

    /// PSYNC with FAILOVER comes from the master: it will be the replica from now on, and this server the master. Gives the
    /// reason when that cannot be.
    private Optional<Reply.Error> takeOver(Request request, long now) {
        if (request.size() > 3 && request.word(3).equalsIgnoreCase("failover")) {
            notices.notice("Failover request received for replid %s.".formatted(request.word(1)));
            if (isMaster()) {
                return Optional.of(SyncRequests.ALREADY_MASTER);
            }
            if (!history.id().isSpelled(request.word(1).toLatin1())) {
                return Optional.of(SyncRequests.OTHER_HISTORY);
            }
            promote(now);
            notices.notice("MASTER MODE enabled (failover request)");
        }
        return failover.isInProgress() ? Optional.of(SyncRequests.FAILING_OVER) : Optional.empty();
    }

    /// The replicas come back at once and learn the new name of the history.
    private void promote(long now) {
        if (!isMaster()) {
            replicaRole.promote(now);
            masterRole.dropAll(now);
            masterRole.selectAnew();
            masterRole.beginAlone(now);
        }
    }

    /// Whether a failover waits for a replica to reach the current offset. Even a PING would move that target.
    boolean isFrozen() {
        return failover.isOn() || dataset.isFrozen();
    }

    private void tick(long now) {
        if (isMaster()) {
            if (seconds++ % settings.pingSeconds().value() == 0 && masterRole.hasReplicas() && !isFrozen()) {
                masterRole.say(PING);
            }
        } else {
            replicaRole.tick(now);
        }
        masterRole.tick(isMaster(), now);
        masterRole.feedAll(now);
    }

    /// Whether there is a stream of this server's own. A replica passes on that of its master.
    boolean hasStream() {
        return isMaster() && history.backlog().isPresent();
    }

    /// Whether effects are of use. With an AOF they are counted at least: WAITAOF must know which of them are safe.
    @Override
    public boolean listens() {
        return hasStream() || isMaster() && dataset.hasAof();
    }

    @Override
    public void on(List<Effect> group) {
        if (hasStream()) {
            masterRole.propagate(group);
        } else {
            history.count();
        }
    }
}
