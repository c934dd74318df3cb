package readis.server.replication;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import readis.persistence.UnrecoverableException;
import readis.persistence.rdb.ReplicationPosition;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Door;
import readis.protocol.command.Errors;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;
import readis.replication.MasterAddress;
import readis.replication.Replication;
import readis.replication.ReplicationAction;
import readis.replication.ReplicationEvent;
import readis.replication.SnapshotFilter;
import readis.server.client.Client;
import readis.server.client.ClientLifecycle;
import readis.server.client.ClientPause;
import readis.server.client.ClientState;
import readis.server.client.ClientType;
import readis.server.client.ClientUnblocker;
import readis.server.client.Clients;
import readis.server.config.ServerSettings;
import readis.server.network.PeerNetwork;
import readis.server.persistence.PropagationErrors;
import readis.server.persistence.ReceivedSnapshot;
import readis.server.persistence.ReplicationFiles;
import readis.server.persistence.ServerPersistence;
import readis.server.persistence.WriteErrorGate;
import readis.server.process.Log;
import readis.server.process.LoopClock;
import readis.server.statistics.Statistics;
import readis.storage.Keyspace;

/// Does what [Replication] wants, with sockets, files and commands, and tells it what comes of it.
///
/// Owned by the command thread.
public final class ServerReplication implements Replication.Port {

    private static final Log LOG = Log.of(ServerReplication.class);
    private static final long COMPLAINT_INTERVAL_MS = 10_000;

    private final PeerNetwork network;
    private final Clients clients;
    private final ClientPause pause;
    private final Supplier<CommandTable> table;
    private final Door runner;
    private final LoopClock clock;
    private final Statistics statistics;
    private final PropagationErrors errors;
    private final ReplicationFiles files;
    private final WriteErrorGate writeErrors;
    private final ClientLifecycle lifecycle;
    private final ClientUnblocker unblocker;
    private final Replication module;
    private final Map<Long, SnapshotTransfer> transfers = new HashMap<>();
    private Session session = Session.forReplay();
    private long lastComplaint;
    private Optional<MasterConnection> master = Optional.empty();
    private Optional<Client> masterClient = Optional.empty();
    private Optional<ReceivedSnapshot> received = Optional.empty();

    /// @param runner runs a command of the master, or queues it inside MULTI
    /// @param random draws the ids of histories
    public ServerReplication(Clients clients, ClientPause pause, Supplier<CommandTable> table, Door runner, LoopClock clock,
            ServerSettings settings, Statistics statistics, PropagationErrors errors, RandomGenerator random,
            PeerNetwork network, Keyspace keyspace, ServerPersistence persistence, ClientLifecycle lifecycle,
            ClientUnblocker unblocker) {
        this.network = network;
        this.clients = clients;
        this.pause = pause;
        this.table = table;
        this.runner = runner;
        this.clock = clock;
        this.statistics = statistics;
        this.errors = errors;
        this.lifecycle = lifecycle;
        this.unblocker = unblocker;
        files = persistence.replicationFiles();
        writeErrors = persistence.writeErrors();
        module = new Replication(clock, settings.port()::value, random, ServerPersistence.NOTICES, this, keyspace,
                files.aof());
        persistence.formats().standsAt(() -> module.position(session.database()));
    }

    /// The module itself.
    public Replication module() {
        return module;
    }

    /// All files have been read: goes on as they and the settings say.
    public void begin() {
        Optional<ReplicationPosition> position = files.loader().position();
        position.ifPresent(known -> session.select(known.database()));
        module.begin(position, files.loader().takeExpired());
    }

    private void happen(ReplicationEvent event) {
        clock.refresh();
        if (event instanceof ReplicationEvent.MasterLost) {
            forgetMaster();
        }
        module.happen(event);
        if (module.hasMasterLink() && masterClient.isEmpty()) {
            showMaster();
        }
    }

    /// The link is up: from now on the master is among the clients. It goes on in the database that it had selected.
    private void showMaster() {
        masterClient = master.map(connection -> lifecycle.connectMaster(connection));
        masterClient.ifPresent(client -> {
            client.session().select(session.database());
            session = client.session();
        });
    }

    private void forgetMaster() {
        master = Optional.empty();
        masterClient.ifPresent(client -> lifecycle.disconnect(client));
        masterClient = Optional.empty();
    }

    /// The master is a client like others here (Redis: `processCommand`). What belongs together waits together.
    @Override
    public boolean mustWait(List<Request> requests) {
        if (masterClient.isEmpty()) {
            showMaster();
        }
        ClientState state = masterClient.orElseThrow().state();
        state.takePostponed();
        boolean waits = pause.isOn() && pause.check(session, requests.stream().anyMatch(this::isForReplicas))
                == Gate.Verdict.POSTPONE;
        if (waits) {
            state.postpone(requests.getLast());
        }
        return waits;
    }

    private boolean isForReplicas(Request request) {
        return table.get().findReplayed(request)
                .filter(command -> command.has(CommandFlag.WRITE) || command.has(CommandFlag.MAY_REPLICATE)).isPresent();
    }

    @Override
    public boolean isPaused() {
        return pause.isOn();
    }

    @Override
    public boolean isFailingOver() {
        return pause.isHeldBy(ClientPause.Holder.FAILOVER);
    }

    @Override
    public void deliverDeferred() {
        master.ifPresent(MasterConnection::deliverDeferred);
    }

    @Override
    public void becomeReplica() {
        unblocker.disconnectAll();
    }

    @Override
    public void attach(long replica) {
        clients.find(replica).ifPresent(client -> {
            client.state().servesAs(ClientType.REPLICA);
            if (module.transfers().savesPackets().value()) {
                client.connection().savePackets();
            }
            client.connection().streams(() -> happen(new ReplicationEvent.ReplicaHeard(replica)), () -> took(replica),
                    () -> module.waiting(replica));
        });
    }

    @Override
    public long lastOffset(long client) {
        return clients.find(client).map(found -> found.state().streamOffset()).orElse(0L);
    }

    /// What a blocked client is told whose wait is over without a result.
    public Reply result(Session waiting) {
        return module.timeoutReply(waiting);
    }

    @Override
    public void serve(Session waiting, Reply reply) {
        unblocker.serve(waiting, reply);
    }

    @Override
    public String hostOf(long client) {
        String address = clients.find(client).map(found -> found.connection().address()).orElse("");
        return address.substring(0, Math.max(0, address.lastIndexOf(':'))).replaceAll("[\\[\\]]", "");
    }

    @Override
    public void perform(ReplicationAction action) {
        switch (action) {
            case ReplicationAction.ChangeRole _ -> throw new IllegalArgumentException("the module does that itself");
            case ReplicationAction.HoldWrites(boolean wanted) -> pause.holdWrites(ClientPause.Holder.FAILOVER, wanted);
            case ReplicationAction.Connect(MasterAddress address) -> connect(address);
            case ReplicationAction.SendToMaster(Request request) -> master.ifPresent(link -> link.send(request));
            case ReplicationAction.KeepMasterAlive() -> master.ifPresent(MasterConnection::sendNewline);
            case ReplicationAction.HoldMaster(boolean wanted) -> holdMaster(wanted);
            case ReplicationAction.Disconnect() -> {
                master.ifPresent(MasterConnection::disconnect);
                forgetMaster();
            }
            case ReplicationAction.ReceiveSnapshot(boolean isSameHistory) -> receive(isSameHistory);
            case ReplicationAction.StoreSnapshot(ByteBuffer bytes) -> received.ifPresent(file -> file.write(bytes));
            case ReplicationAction.LoadSnapshot() -> load();
            case ReplicationAction.DiscardSnapshot() -> {
                received.ifPresent(ReceivedSnapshot::discard);
                received = Optional.empty();
            }
            case ReplicationAction.Apply(List<Request> requests) ->
                    module.apply(() -> requests.forEach(this::run));
            case ReplicationAction.Answer(long client, Reply reply) ->
                    clients.find(client).ifPresent(found -> found.connection().reply(reply));
            case ReplicationAction.Send(long replica, ByteBuffer bytes) -> send(replica, bytes);
            case ReplicationAction.Drop(long replica) ->
                    clients.find(replica).ifPresent(found -> found.connection().close());
            case ReplicationAction.BeginSnapshot(boolean isDirect, SnapshotFilter filter) -> beginSnapshot(isDirect, filter);
            case ReplicationAction.CancelSnapshot(boolean isDirect) -> files.cancel(isDirect);
            case ReplicationAction.SendSnapshotFile(long replica) -> sendFile(replica);
        }
    }

    private void connect(MasterAddress address) {
        try {
            master = Optional.of(
                    new MasterConnection(address, network, statistics, files.effects()::isRunning, this::happen));
        } catch (IOException failed) {
            LOG.warning("Unable to connect to MASTER: {}", failed.getMessage());
            happen(new ReplicationEvent.MasterLost(failed.getMessage()));
        }
    }

    /// A replica that cannot keep what it applies must say so, by its end if need be: its master and clients trust it.
    private void checkDisk(Command command) {
        Optional<String> failure = command.has(CommandFlag.WRITE) ? writeErrors.failure() : Optional.empty();
        if (failure.isEmpty()) {
            return;
        }
        if (!module.transfers().ignoresDisk().value()) {
            LOG.warning("Replica was unable to write command to disk: {}", failure.get());
            throw new UnrecoverableException(failure.get());
        }
        if (clock.millis() - lastComplaint > COMPLAINT_INTERVAL_MS) {
            lastComplaint = clock.millis();
            LOG.warning("Replica is applying a command even though it is unable to write to disk.");
        }
    }

    private void run(Request request) {
        Optional<Command> found = table.get().findReplayed(request).filter(command -> command.accepts(request.size()));
        found.ifPresent(this::checkDisk);
        String name = found.map(Command::fullName).orElse("<unknown>");
        Reply reply = found.isEmpty() ? Errors.unknownCommand(request) : runner.run(session, found.get(), request);
        if (reply instanceof Reply.Error error) {
            errors.note(PropagationErrors.Source.MASTER, error, name, !module.isReadOnly());
        }
    }

    private void receive(boolean isSameHistory) {
        received = Optional.of(files.receive(module.transfers(), isSameHistory, this::holdMaster,
                () -> happen(new ReplicationEvent.DatasetDiscarded()), this::replaced));
    }

    private void holdMaster(boolean wanted) {
        master.ifPresent(link -> link.hold(wanted));
    }

    /// The snapshot replaces the data set as soon as it can; nothing else comes from the master before.
    private void load() {
        holdMaster(true);
        received.orElseThrow().complete();
    }

    /// The data set is the master's, or there is a reason why it is not. A replica that has none writes no AOF: what the old
    /// one holds is worth more.
    private void replaced(Optional<String> failure) {
        received = Optional.empty();
        failure.ifPresentOrElse(reason -> happen(new ReplicationEvent.SnapshotUnusable(reason)), this::takeOver);
        if (failure.isEmpty() || module.isMaster()) {
            files.aof().reopen();
        }
    }

    private void takeOver() {
        session = Session.forReplay();
        files.loader().position().ifPresent(position -> session.select(position.database()));
        deleteUnneededFile();
        holdMaster(false);
        happen(new ReplicationEvent.SnapshotLoaded());
    }

    /// The bytes are copied: they lie in a buffer that is used again.
    private void send(long replica, ByteBuffer bytes) {
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(copy);
        clients.find(replica).ifPresent(client -> client.connection().push(copy));
    }

    /// All that a replica was sent has left: more of the file comes, if it gets one, or of the stream.
    private void took(long replica) {
        SnapshotTransfer transfer = transfers.get(replica);
        if (transfer == null) {
            happen(new ReplicationEvent.ReplicaTook(replica));
        } else {
            sendPiece(replica, transfer);
        }
    }

    private void sendFile(long replica) {
        try {
            transfers.put(replica, new SnapshotTransfer(files.readSaved()));
        } catch (IOException failed) {
            drop(replica, failed);
        }
    }

    private void sendPiece(long replica, SnapshotTransfer transfer) {
        try {
            ByteBuffer piece = transfer.next();
            if (piece.hasRemaining()) {
                send(replica, piece);
            } else {
                transfers.remove(replica).close();
                deleteUnneededFile();
                happen(new ReplicationEvent.SnapshotFileSent(replica));
            }
        } catch (IOException failed) {
            drop(replica, failed);
        }
    }

    private void deleteUnneededFile() {
        if (module.transfers().deletesFiles().value() && transfers.isEmpty()) {
            files.deleteUnlessPersistent();
        }
    }

    private void drop(long replica, IOException failed) {
        LOG.warning("Read error sending DB to replica: {}", failed.getMessage());
        perform(new ReplicationAction.Drop(replica));
    }

    @Override
    public void forget(long client) {
        SnapshotTransfer transfer = transfers.remove(client);
        if (transfer != null) {
            transfer.close();
        }
    }

    /// The snapshot has begun before anything else happens, or it has not.
    private void beginSnapshot(boolean isDirect, SnapshotFilter filter) {
        if (!files.canSnapshot()) {
            return;
        }
        Optional<String> obstacle = files.snapshotObstacle();
        ReplicaSnapshotTarget replicas = new ReplicaSnapshotTarget(module);
        if (obstacle.isPresent()) {
            happen(new ReplicationEvent.SnapshotRefused(obstacle.get()));
        } else if (!isDirect) {
            if (files.save(this::saved)) {
                happen(new ReplicationEvent.SnapshotBegan());
            }
        } else if (filter.hasData()) {
            files.beginDirect(replicas);
            LOG.notice("Background RDB transfer started by pid {}", ProcessHandle.current().pid());
            happen(new ReplicationEvent.SnapshotBegan());
        } else {
            happen(new ReplicationEvent.SnapshotBegan());
            files.writeEmpty(replicas, filter.hasFunctions());
        }
    }

    private void saved(Optional<IOException> failure) {
        try {
            if (failure.isPresent()) {
                throw failure.get();
            }
            happen(new ReplicationEvent.SnapshotCompleted(files.savedSize()));
        } catch (IOException failed) {
            happen(new ReplicationEvent.SnapshotFailed("BGSAVE returned an error: " + failed.getMessage()));
        }
    }
}
