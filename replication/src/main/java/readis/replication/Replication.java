package readis.replication;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import readis.persistence.Notices;
import readis.persistence.aof.AppendOnlyLog;
import readis.persistence.rdb.ReplicationPosition;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Directive;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Session;
import readis.protocol.command.Subsystem;
import readis.storage.Effect;
import readis.storage.Effects;
import readis.storage.Keyspace;

/// What replication adds to the server: commands, settings, statistics, and what a replica refuses (Redis:
/// `replication.c`).
///
/// Owned by the command thread.
public final class Replication implements Subsystem {

    /// The way to sockets and files.
    public interface Port {

        void perform(ReplicationAction action);

        /// Whether these requests of the master have to wait, as clients do: they are paused.
        boolean mustWait(List<Request> requests);

        /// Whether clients are paused. WAIT then sends no GETACK, which would move the offset.
        default boolean isPaused() {
            return false;
        }

        /// Whether writes are paused for a manual failover, such as CLUSTER FAILOVER.
        default boolean isFailingOver() {
            return false;
        }

        /// Delivers what the master sent while a script was running.
        default void deliverDeferred() {
        }

        /// Ends what clients wait for that only a master can give them.
        void becomeReplica();

        /// This client is a replica from now on.
        void attach(long client);

        /// The offset of the stream at which the last command of this client was over.
        long lastOffset(long client);

        /// This client need not wait any longer.
        void serve(Session session, Reply reply);

        /// The address from which a client is connected, without its port.
        String hostOf(long client);

        /// This client is gone, and with it what was still to be sent.
        void forget(long client);
    }

    private static final Request GETACK = Request.of("REPLCONF", "GETACK", "*");
    private static final long SECOND_MS = 1000;

    private final ReplicationSettings settings = ReplicationSettings.defaults();
    private final ReplicaSettings replicaSettings = ReplicaSettings.defaults();
    private final TransferSettings transfers = TransferSettings.defaults();
    private final InstantSource clock;
    private final Notices notices;
    private final Port port;
    private final ReplicationNode node;
    private final ReplicationReport report;
    private final AcknowledgedWrites writes;
    private final ReplicationGates gates;
    private final WritableReplicaKeys ownKeys = new WritableReplicaKeys(() -> !isMaster() && !isApplying());
    private final Keyspace keyspace;
    private final AppendOnlyLog aof;
    private boolean isApplying;
    private long lastSecond;
    private long sent;

    /// @param listeningPort of this server
    /// @param random draws the ids of histories
    public Replication(InstantSource clock, LongSupplier listeningPort, RandomGenerator random,
            Notices notices, Port port, Keyspace keyspace, AppendOnlyLog aof) {
        this.keyspace = keyspace;
        this.aof = aof;
        this.clock = clock;
        this.notices = notices;
        this.port = port;
        Dataset dataset = new ServedDataset();
        node = new ReplicationNode(settings, listeningPort, port::hostOf, dataset, random, notices);
        writes = new AcknowledgedWrites(node, dataset);
        gates = new ReplicationGates(node, settings, replicaSettings, clock, keyspace::effects);
        report = new ReplicationReport(node, settings, replicaSettings, clock);
        keyspace.effects().listen(node);
        keyspace.listen(ownKeys);
        aof.countBy(() -> node.history().offset());
    }

    /// The data set of this server.
    private final class ServedDataset implements Dataset {

        /// Redis 7.2 knows no deadlines of hash fields.
        @Override
        public boolean isOnlyForReadis() {
            return keyspace.databases().stream().anyMatch(database -> !database.partDeadlines().isEmpty());
        }

        @Override
        public boolean hasAof() {
            return aof.isWanted();
        }

        @Override
        public boolean mustWait(List<Request> requests) {
            return port.mustWait(requests);
        }

        @Override
        public boolean isFrozen() {
            return port.isFailingOver();
        }

        @Override
        public long syncedOffset() {
            return aof.safePlace();
        }
    }

    /// What is refused for the sake of replicas, or on one.
    public ReplicationGates gates() {
        return gates;
    }

    ReplicationReport report() {
        return report;
    }

    /// How this server does as a replica.
    public ReplicaCondition condition() {
        return new ReplicaCondition(node, settings, replicaSettings, clock);
    }

    /// Whether this server decides by itself what is in its data set.
    public boolean isMaster() {
        return node.isMaster();
    }

    /// How sockets and files are to serve it.
    public TransferSettings transfers() {
        return transfers;
    }

    /// Whether only a master may write here.
    public boolean isReadOnly() {
        return replicaSettings.isReadOnly().value();
    }

    /// Whether a replica is about to take this server's place.
    boolean isFailingOver() {
        return node.failover().isOn();
    }

    /// Whether this client is a replica.
    public boolean isReplica(Session session) {
        return node.masterRole().isAttached(session.id());
    }

    /// Whether the replicas have taken all that they were sent of a snapshot so far.
    public boolean isReadyForSnapshot() {
        return node.masterRole().snapshots().isReadyForPiece();
    }

    /// Whether the stream of a master is being applied.
    public boolean hasMasterLink() {
        return node.replicaRole().state() == LinkState.CONNECTED;
    }

    /// Whether all replicas have confirmed all that there is.
    public boolean isInSync() {
        return node.masterRole().replicas().stream().allMatch(replica -> replica.hasAll(offset()));
    }

    /// Says in the log which replicas lack something, before the server ends.
    public void reportLag() {
        List<AttachedReplica> replicas = node.masterRole().replicas();
        List<AttachedReplica> late = replicas.stream().filter(replica -> !replica.hasAll(offset())).toList();
        late.forEach(replica -> notices.notice(
                "Lagging replica %s reported offset %d behind master, lag=%d, state=%s.".formatted(replica.name(),
                        offset() - replica.acknowledged, replica.secondsSilent(clock.millis()),
                        replica.state)));
        if (!replicas.isEmpty()) {
            notices.notice("%d of %d replicas are in sync when shutting down."
                    .formatted(replicas.size() - late.size(), replicas.size()));
        }
    }

    /// Asks the replicas to confirm at once what they have. During a failover the stream has to stand still.
    public void askReplicas() {
        if (node.hasStream() && !node.isFrozen()) {
            node.masterRole().say(GETACK);
        }
    }

    /// How far the stream has come.
    public long offset() {
        return node.history().offset();
    }

    /// How many bytes replicas could have been sent so far; 0 while there is no stream. The offset counts on even then.
    public long streamedBytes() {
        return node.hasStream() ? offset() : 0;
    }

    /// How many bytes of the stream are kept for replicas whose link was cut.
    public long backlogSize() {
        return settings.backlogSize().value();
    }

    /// How many bytes of memory the backlog takes: more than its size as long as a replica needs it.
    public long backlogMemory() {
        return node.history().backlog().map(backlog -> backlog.end() - backlog.start()).orElse(0L);
    }

    /// How many bytes of the stream a replica has not been sent yet.
    public long waiting(long replica) {
        return node.masterRole().waiting(replica);
    }

    /// Lets the state machine learn of `event`, and does what it wants.
    public void happen(ReplicationEvent event) {
        node.on(event, clock.millis()).forEach(this::perform);
    }

    private void perform(ReplicationAction action) {
        if (action instanceof ReplicationAction.ChangeRole(Optional<MasterAddress> master)) {
            serveWaiting(); // the ACK that completes a FAILOVER may also satisfy a WAIT
            master.ifPresentOrElse(_ -> port.becomeReplica(), this::becomeMaster);
            replicaSettings.master().take(master.map(address -> address.host() + " " + address.port()).orElse(""));
        } else {
            port.perform(action);
        }
    }

    /// The AOF was closed if the last snapshot of a master could not be used.
    private void becomeMaster() {
        ownKeys.forgetAll();
        aof.reopen();
    }

    /// PSYNC, SYNC or REPLCONF. Only REPLCONF has a reply, and not always.
    Reply answer(Session session, Request request) {
        Reply reply = Reply.NONE;
        boolean wasReplica = isReplica(session);
        for (ReplicationAction action : node.on(new ReplicationEvent.ClientAsked(session.id(), request), clock.millis())) {
            if (action instanceof ReplicationAction.Answer(_, Reply answer)) {
                reply = answer;
            } else {
                perform(action);
            }
        }
        if (!wasReplica && isReplica(session)) {
            port.attach(session.id());
        }
        return reply;
    }

    /// Becomes a replica of `master`, or a master. False when this changes nothing.
    public boolean follow(Optional<MasterAddress> master) {
        boolean isNew = master.isEmpty() ? !isMaster() : node.replicaRole().master().filter(master.get()::isSame).isEmpty();
        if (isNew) {
            happen(master.<ReplicationEvent>map(ReplicationEvent.Follow::new).orElse(new ReplicationEvent.Promote()));
        }
        return isNew;
    }

    /// In a cluster `nodes.conf` says who follows whom: CONFIG REWRITE writes no `replicaof`, which could not be read again.
    public void joinCluster() {
        replicaSettings.master().writtenAs(_ -> List.of());
    }

    /// All files have been read: connects to the master that the settings name.
    ///
    /// @param position where the data set stands, as the file said that was read
    /// @param expired tells replicas which go on from there what had expired meanwhile
    public void begin(Optional<ReplicationPosition> position, List<Effect> expired) {
        happen(new ReplicationEvent.Started(position, replicaSettings.master().value()));
        if (node.hasStream()) {
            expired.forEach(deletion -> node.on(List.of(deletion)));
        }
    }

    /// The replication ID and offset to store in a snapshot. Empty if no stream continues from here, or in the middle of a
    /// write (FLUSHALL saves), when no offset describes the data.
    ///
    /// @param selected the database that the master's stream has selected, if this is a replica
    public Optional<ReplicationPosition> position(int selected) {
        Effects effects = keyspace.effects();
        boolean isMidWrite = isApplying || effects.isInside() || effects.isRunning() && effects.hasChanged();
        return isMidWrite ? Optional.empty() : node.position(selected);
    }

    /// Replicas are to run `request`, and this server does not: they differ from then on.
    public void replicateAlone(Request request) {
        if (node.hasStream()) {
            node.masterRole().say(request);
        }
    }

    /// Whether the commands of a master are being run.
    public boolean isApplying() {
        return isApplying;
    }

    /// Runs something that the master has decided: meanwhile no key is expired, since the master would have said so.
    public void apply(Runnable commands) {
        replay(() -> {
            commands.run();
            return Reply.NONE;
        });
    }

    /// Like [#apply], for a command whose reply is needed.
    public Reply replay(Supplier<Reply> command) {
        boolean wasApplying = isApplying;
        isApplying = true;
        try {
            return command.get();
        } finally {
            isApplying = wasApplying;
        }
    }

    /// Whether a replica leaves eviction to its master.
    boolean ignoresMemoryLimit() {
        return replicaSettings.ignoresMemoryLimit().value();
    }

    @Override
    public List<Command> commands() {
        List<Command> rows = new ArrayList<>(new ReplicationCommands(this).rows());
        rows.add(new FailoverCommand(node, clock, this::happen).row());
        rows.addAll(new WaitCommands(node, writes, port::lastOffset, clock, keyspace::blockedClients).rows());
        return rows;
    }

    @Override
    public List<Directive<?>> directives() {
        List<Directive<?>> all = new ArrayList<>(settings.directives());
        all.addAll(replicaSettings.directives());
        all.addAll(transfers.directives());
        return all;
    }

    @Override
    public void report(InfoPage page) {
        report.report(page);
        page.add("Stats", "slave_expires_tracked_keys", ownKeys.count());
    }

    @Override
    public void resetFigures() {
        node.masterRole().requests().resetCounts();
    }

    @Override
    public void forget(Session session) {
        writes.end(session, Reply.NONE);
        if (node.masterRole().knows(session.id())) {
            port.forget(session.id());
            happen(new ReplicationEvent.ClientLeft(session.id()));
        }
    }

    @Override
    public void beforeSleep() {
        port.deliverDeferred();
    }

    @Override
    public void tick() {
        if (!isMaster()) {
            ownKeys.expire(keyspace.databases());
        }
        long second = clock.millis() / SECOND_MS;
        if (second != lastSecond) {
            lastSecond = second;
            happen(new ReplicationEvent.SecondPassed());
        } else if (node.failover().isOn()) {
            happen(new ReplicationEvent.MomentPassed());
        }
    }

    /// What a client is told whose wait is over without a result.
    public Reply timeoutReply(Session session) {
        return writes.end(session, Reply.NULL_ARRAY);
    }

    private void serveWaiting() {
        for (Session session : writes.served()) {
            port.serve(session, writes.end(session, Reply.NONE));
        }
    }

    /// Sends the replicas what has come into the stream, and answers the clients that have waited for them.
    public void flush() {
        if (!port.isPaused() && writes.takeQuestion()) {
            askReplicas();
        }
        serveWaiting();
        long offset = node.history().offset();
        if (offset != sent || node.replicaRole().isAckDue()) {
            sent = offset;
            happen(new ReplicationEvent.StreamGrew());
        }
    }
}
