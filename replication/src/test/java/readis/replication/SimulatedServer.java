package readis.replication;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import readis.persistence.Notices;
import readis.persistence.rdb.ReplicationPosition;
import readis.protocol.Bytes;
import readis.protocol.Decoded;
import readis.protocol.Reply;
import readis.protocol.ReplyEncoder;
import readis.protocol.Request;
import readis.protocol.RequestDecoder;
import readis.protocol.RequestEncoder;
import readis.protocol.RequestLimits;
import readis.protocol.RespVersion;
import readis.protocol.WireBuffer;
import readis.simulation.SimulatedConnection;
import readis.simulation.SimulatedNetwork;
import readis.simulation.SimulatedNetwork.Peer;
import readis.storage.Effect;

/// Runs a [ReplicationNode] on a simulated network. Its data set is the list of its [AppliedWrites].
final class SimulatedServer {

    private static final long SECOND = 1000;
    private static final long LONGEST_LOAD = 2500;

    /// An RDB file.
    record Saved(List<String> writes, Optional<ReplicationPosition> position) {
        static final Saved NOTHING = new Saved(List.of(), Optional.empty());
    }

    /// Where a replica's full sync fails: before or after it has deleted its old data.
    enum SyncFault { STORE, LOAD }

    private final String name;
    private final SimulatedNetwork network;
    private final RandomGenerator random;
    private final ReplicationSettings configuration = ReplicationSettings.defaults();
    private final ReplicationNode node;
    private final SimulatedSnapshots snapshots;
    private final AppliedWrites data = new AppliedWrites(this::propagate);
    private final Set<SyncFault> faults = EnumSet.noneOf(SyncFault.class);
    private final Map<Long, SimulatedConnection> clients = new HashMap<>();
    private final List<Runnable> whileLoading = new ArrayList<>();
    private Optional<SimulatedConnection> master = Optional.empty();
    private boolean isLoading;
    private boolean holdsWrites;
    private int pauses;
    private long nextClient = 1;
    private WireBuffer received = new WireBuffer();
    private long extraSnapshotMillis;
    private int fullSyncs;
    private boolean isFullSync;
    private boolean hasRejectedStream;
    private int discarded;
    private final List<Long> fileReceivers = new ArrayList<>();

    /// @param settings names and values
    SimulatedServer(String name, SimulatedNetwork network, RandomGenerator random, String... settings) {
        this.name = name;
        this.network = network;
        this.random = random;
        for (int i = 0; i < settings.length; i += 2) {
            set(settings[i], settings[i + 1]);
        }
        node = new ReplicationNode(configuration, () -> 6379, _ -> "", new PausableDataset(), random, Notices.NONE);
        snapshots = new SimulatedSnapshots((delay, action) -> network.schedule(name, delay, action), random, this::handle);
        network.listen(name, Client::new);
        tick();
    }

    void set(String setting, String value) {
        configuration.directives().stream().filter(directive -> directive.name().equals(setting)).findFirst().orElseThrow()
                .set(value);
    }

    String name() {
        return name;
    }

    SimulatedSnapshots snapshots() {
        return snapshots;
    }

    void inject(SyncFault fault) {
        faults.add(fault);
    }

    void slowDownSnapshots(long millis) {
        extraSnapshotMillis = millis;
    }

    /// How many snapshots it has begun to receive.
    int fullSyncs() {
        return fullSyncs;
    }

    /// Whether its current link began with a partial resync.
    boolean hasResumed() {
        return node.hasMasterLink() && !isFullSync;
    }

    /// Whether it has ever given up its position because the stream was not valid RESP.
    boolean hasRejectedStream() {
        return hasRejectedStream;
    }

    boolean hasIdOf(SimulatedServer other) {
        return node.history().id().equals(other.node.history().id());
    }

    boolean isCaughtUpWith(SimulatedServer other) {
        return node.hasMasterLink() && hasIdOf(other) && node.history().offset() == other.node.history().offset();
    }

    ReplicationNode node() {
        return node;
    }

    /// The applied writes, each prefixed with its database number.
    List<String> writes() {
        return data.writes();
    }

    private void tick() {
        network.schedule(name, SECOND, () -> {
            handle(new ReplicationEvent.SecondPassed());
            tick();
        });
    }

    void handle(ReplicationEvent event) {
        node.on(event, network.now()).forEach(this::perform);
        snapshots.continueIfReady(node.masterRole().snapshots());
        if (node.replicaRole().isAckDue()) {
            handle(new ReplicationEvent.StreamGrew());
        }
    }

    Saved save() {
        return new Saved(List.copyOf(writes()), position());
    }

    /// Starts from the snapshot that `old` would save now.
    void startFrom(SimulatedServer old) {
        startFrom(old.save(), old.node.replicaRole().master());
    }

    void startFrom(Saved file, Optional<MasterAddress> replicaOf) {
        data.replaceWith(file.writes());
        file.position().ifPresent(saved -> data.select(saved.database()));
        handle(new ReplicationEvent.Started(file.position(), replicaOf));
    }

    Optional<ReplicationPosition> position() {
        return node.position(data.database());
    }

    /// A client writes `words` to a database atomically.
    void write(int index, String... words) {
        write(Stream.of(words).map(word -> new Effect(index, Request.of("APPEND", word))).toList());
    }

    /// A client runs `APPEND word [value]` commands atomically.
    void write(List<Effect> group) {
        data.execute(group);
        handle(new ReplicationEvent.StreamGrew());
    }

    private void propagate(List<Effect> group) {
        if (node.listens()) {
            node.on(group);
        }
    }

    void requestAcks() {
        new ReplicaProgress(node, () -> Instant.ofEpochMilli(network.now()), Notices.NONE).requestAcks();
        handle(new ReplicationEvent.StreamGrew());
    }

    /// CLIENT PAUSE.
    void pause(long milliseconds) {
        pauses++;
        network.schedule(name, milliseconds, () -> {
            pauses--;
            handle(new ReplicationEvent.PauseEnded());
        });
    }

    private final class PausableDataset implements Dataset {
        @Override
        public boolean mustWait(List<Request> requests) {
            return pauses > 0;
        }
    }

    void follow(String other) {
        handle(new ReplicationEvent.Follow(new MasterAddress(other, 6379)));
    }

    void promote() {
        handle(new ReplicationEvent.Promote());
    }

    /// Whether a client that wants to write is served.
    boolean takesWrites() {
        return node.isMaster() && !holdsWrites && !isLoading;
    }

    /// FAILOVER, with an optional timeout in ms.
    void failOver(OptionalLong timeout) {
        failOver(Optional.empty(), timeout);
    }

    void failOver(Optional<String> target, OptionalLong timeout) {
        OptionalLong deadline = timeout.isEmpty() ? timeout : OptionalLong.of(network.now() + timeout.getAsLong());
        handle(new ReplicationEvent.FailoverWanted(target.map(host -> new MasterAddress(host, 6379)), deadline, false));
    }

    /// FAILOVER TO ... FORCE, with a timeout in ms.
    void forceFailover(String replica, long timeout) {
        handle(new ReplicationEvent.FailoverWanted(Optional.of(new MasterAddress(replica, 6379)),
                OptionalLong.of(network.now() + timeout), true));
    }

    void abortFailover() {
        handle(new ReplicationEvent.FailoverAbortRequested());
    }

    private void perform(ReplicationAction action) {
        switch (action) {
            case ReplicationAction.ChangeRole _, ReplicationAction.HoldMaster _, ReplicationAction.Postpone _,
                    ReplicationAction.RegisterMaster _, ReplicationAction.RegisterReplica _,
                    ReplicationAction.ForgetReplica _, ReplicationAction.Unblock _ -> { }
            case ReplicationAction.HoldWrites(boolean wanted) -> holdsWrites = wanted;
            case ReplicationAction.Connect(MasterAddress address) -> {
                data.discardTransaction();
                isFullSync = false;
                MasterPeer peer = new MasterPeer();
                peer.connection = network.connect(name, address.host(), peer);
                master = Optional.of(peer.connection);
            }
            case ReplicationAction.SendToMaster(Request request) -> {
                WireBuffer encoded = new WireBuffer();
                RequestEncoder.encode(request, encoded);
                master.orElseThrow().send(encoded.waiting());
            }
            case ReplicationAction.KeepMasterAlive() ->
                    master.ifPresent(connection -> connection.send(ByteBuffer.wrap(new byte[] {'\n'})));
            case ReplicationAction.Disconnect() -> {
                master.ifPresent(SimulatedConnection::close);
                master = Optional.empty();
            }
            case ReplicationAction.ReceiveSnapshot _ -> {
                received = new WireBuffer();
                isFullSync = true;
                fullSyncs++;
            }
            case ReplicationAction.StoreSnapshot(ByteBuffer bytes) -> received.write(copy(bytes));
            case ReplicationAction.LoadSnapshot() -> fsyncAndLoad();
            case ReplicationAction.DiscardSnapshot() -> discarded++;
            case ReplicationAction.Apply(List<Request> requests) -> requests.forEach(data::apply);
            case ReplicationAction.Answer(long client, Reply reply) -> {
                WireBuffer encoded = new WireBuffer();
                ReplyEncoder.encode(reply, RespVersion.RESP2, encoded);
                clients.get(client).send(encoded.waiting());
            }
            case ReplicationAction.Send(long replica, ByteBuffer bytes) -> clients.get(replica).send(bytes);
            case ReplicationAction.Drop(long replica) -> {
                clients.remove(replica).close();
                handle(new ReplicationEvent.ClientLeft(replica));
            }
            case ReplicationAction.BeginSnapshot(boolean isDiskless, SnapshotFilter filter) ->
                    snapshots.begin(snapshot(filter), isDiskless, extraSnapshotMillis);
            case ReplicationAction.CancelSnapshot(boolean isDiskless) -> snapshots.cancel(isDiskless);
            case ReplicationAction.SendSnapshotFile(long replica) -> {
                clients.get(replica).send(ByteBuffer.wrap(snapshots.file().toArray()));
                fileReceivers.add(replica);
            }
        }
    }

    private static byte[] copy(ByteBuffer bytes) {
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(copy);
        return copy;
    }

    /// A master must send SELECT after a snapshot. A replica cannot, so its snapshot names the database.
    private Bytes snapshot(SnapshotFilter filter) {
        int selected = node.isMaster() ? 0 : position().map(ReplicationPosition::database).orElse(0);
        return Bytes.of(selected + "\n" + (filter.hasData() ? String.join("\n", writes()) : ""));
    }

    private void fsyncAndLoad() {
        int discardedBefore = discarded;
        network.schedule(name, random.nextLong(LONGEST_LOAD / 2), () -> {
            if (discarded == discardedBefore) {
                load();
            }
        });
    }

    /// Loading takes a while, in which nothing is read from the master.
    private void load() {
        if (faults.remove(SyncFault.STORE)) {
            handle(new ReplicationEvent.SnapshotUnusable("the disk is full"));
            return;
        }
        handle(new ReplicationEvent.DatasetDiscarded());
        isLoading = true;
        data.replaceWith(List.of());
        byte[] snapshot = received.takeAll();
        network.schedule(name, random.nextLong(LONGEST_LOAD) + extraSnapshotMillis, () -> {
            isLoading = false;
            if (faults.remove(SyncFault.LOAD)) {
                handle(new ReplicationEvent.SnapshotUnusable("wrong checksum"));
            } else {
                List<String> lines = new String(snapshot, StandardCharsets.UTF_8).lines().toList();
                data.select(Integer.parseInt(lines.getFirst()));
                data.replaceWith(lines.subList(1, lines.size()));
                handle(new ReplicationEvent.SnapshotLoaded());
            }
            List<Runnable> missed = List.copyOf(whileLoading);
            whileLoading.clear();
            missed.forEach(Runnable::run);
        });
    }

    private void whenLoaded(Runnable action) {
        if (isLoading) {
            whileLoading.add(action);
        } else {
            action.run();
        }
    }

    /// The connection to the master.
    private final class MasterPeer implements Peer {

        private SimulatedConnection connection;

        /// Does `action` once nothing is being loaded, unless the node has given up this connection by then.
        private void whenReachable(Runnable action) {
            whenLoaded(() -> {
                if (master.filter(current -> current == connection).isPresent()) {
                    action.run();
                }
            });
        }

        @Override
        public void connected() {
            whenReachable(() -> handle(new ReplicationEvent.MasterConnected()));
        }

        @Override
        public void received(ByteBuffer bytes) {
            whenReachable(() -> {
                boolean hadPosition = node.replicaRole().mayContinue();
                handle(new ReplicationEvent.MasterSent(bytes));
                hasRejectedStream |= hadPosition && !node.replicaRole().mayContinue();
            });
        }

        @Override
        public void closed(String reason) {
            if (isLoading && random.nextBoolean()) {
                end(reason);
            } else {
                whenReachable(() -> end(reason));
            }
        }

        /// A failed write reveals a closed connection even while reading is paused.
        private void end(String reason) {
            if (master.filter(current -> current == connection).isPresent()) {
                master = Optional.empty();
                handle(new ReplicationEvent.MasterLost(reason));
            }
        }
    }

    /// An incoming connection, which may be that of a replica.
    private final class Client implements Peer {

        private final long id = nextClient++;
        private final RequestDecoder decoder = new RequestDecoder();

        Client(SimulatedConnection connection) {
            clients.put(id, connection);
        }

        @Override
        public void received(ByteBuffer bytes) {
            handle(new ReplicationEvent.ReplicaInputReceived(id));
            while (bytes.hasRemaining() && clients.containsKey(id)) {
                if (decoder.decode(bytes, RequestLimits.DEFAULT) instanceof Decoded.Complete<Request>(Request request)) {
                    answer(request);
                }
            }
        }

        private void answer(Request request) {
            if (isLoading) {
                perform(new ReplicationAction.Answer(id, Reply.error("LOADING")));
            } else if (request.name().equalsIgnoreCase("ping")) {
                perform(new ReplicationAction.Answer(id, Reply.simple("PONG")));
            } else {
                handle(new ReplicationEvent.ClientAsked(id, request));
            }
        }

        @Override
        public void drained() {
            if (fileReceivers.remove(id)) {
                handle(new ReplicationEvent.SnapshotFileSent(id));
            }
            handle(new ReplicationEvent.ReplicaTook(id));
        }

        @Override
        public void closed(String reason) {
            if (clients.remove(id) != null) {
                handle(new ReplicationEvent.ClientLeft(id));
            }
        }
    }
}
