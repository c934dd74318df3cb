package readis.replication;

import static org.assertj.core.api.Assertions.fail;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.persistence.Background;
import readis.persistence.FunctionLibraries;
import readis.persistence.Loading;
import readis.persistence.LosingDisk;
import readis.persistence.Notices;
import readis.persistence.aof.AofRoom;
import readis.persistence.aof.AppendOnlyLog;
import readis.persistence.snapshot.ForklessSnapshots;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.CommandTable;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Session;
import readis.replication.ReplicationEvent.DatasetDiscarded;
import readis.replication.ReplicationEvent.MasterConnected;
import readis.replication.ReplicationEvent.ReplicaTook;
import readis.replication.ReplicationEvent.SnapshotBegan;
import readis.replication.ReplicationEvent.SnapshotCompleted;
import readis.replication.ReplicationEvent.SnapshotLoaded;
import readis.storage.HandClock;
import readis.storage.Keyspace;
import readis.storage.SipHash;

/// The real [Replication] subsystem, with the test playing its master, replicas and clients one message at a time.
final class ScriptedServer implements Replication.Port {

    static final long CLIENT = 99;
    static final String MASTER_ID = "a".repeat(40);
    static final long MASTER_OFFSET = 100;
    static final String FULLRESYNC = "+FULLRESYNC " + MASTER_ID + " " + MASTER_OFFSET + "\r\n";

    /// Enough rows to tell the [features][StreamFeature] of the stream apart.
    private static final CommandTable DATA_COMMANDS = new CommandTable(Stream.concat(Stream.of(Command.named("eval"),
            Command.named("set").syntax("key value [IFEQ old]@8.4.0"),
            Command.named("restore"), Command.named("restore-asking"), Command.named("hpexpireat").since("7.4.0"),
            Command.named("tag").flags(CommandFlag.METADATA)).map(row -> row.runs((_, _) -> Reply.OK)),
            Stream.of(Command.named("function").holds(Command.named("restore").runs((_, _) -> Reply.OK)))).toList());

    final HandClock clock = new HandClock();
    final List<String> log = new ArrayList<>();
    final Keyspace keyspace = new Keyspace(SipHash.seededBy(new Random(1)),
            new ReplicaExpirations(() -> this.replication, deadline -> clock.millis() > deadline));
    final List<ReplicationAction> actions = new ArrayList<>();
    final List<String> applied = new ArrayList<>();
    final List<Reply> unblocked = new ArrayList<>();
    final Set<Long> attached = new HashSet<>();
    final StringBuilder snapshot = new StringBuilder();
    final AofRoom aof = newAof();
    final Replication replication =
            new Replication(clock, clock::millis, () -> 6379, new Random(1), new RecordedLog(log), this, keyspace,
                    aof.log());
    int registrations;
    boolean isPaused;
    boolean isClusterFailover;

    private final CommandTable table = new CommandTable(replication.commands());
    private final Map<Long, Session> sessions = new HashMap<>();
    private final Map<Long, Long> lastOffsets = new HashMap<>();
    private final Map<Long, String> output = new HashMap<>();
    private final List<String> toMaster = new ArrayList<>();

    /// @param settings lines of a `redis.conf`
    ScriptedServer(String... settings) {
        keyspace.effects().listen(aof.log());
        keyspace.effects().listen(replication.effectListener());
        Stream.of("repl-diskless-sync-delay 0", "aof-use-rdb-preamble no").forEach(this::set);
        Stream.of(settings).forEach(this::set);
        aof.log().readManifest();
        aof.log().open();
        replication.tick();
    }

    private AofRoom newAof() {
        LosingDisk disk = new LosingDisk();
        return new AofRoom(new AppendOnlyLog.Surroundings(keyspace.effects(), disk, LosingDisk::root, clock, Background.NONE,
                Notices.NONE, new ForklessSnapshots(keyspace, disk, Background.NONE, () -> 0),
                () -> fail("no RDB is written"), _ -> fail("no RDB is read"), FunctionLibraries.NONE, new Loading(clock),
                (_, _) -> true), () -> this.replication.offset());
    }

    void set(String line) {
        String[] parts = line.split(" ", 2);
        Stream.concat(replication.directives().stream(), aof.directives().stream())
                .filter(directive -> directive.name().equals(parts[0])).findFirst().orElseThrow().set(parts[1]);
    }

    /// Attaches a replica at `host<id>:700<id>`, and takes it through a diskless sync.
    ScriptedServer withReplica(long id) {
        askFullSync(id);
        handle(new SnapshotBegan(), new SnapshotCompleted(0));
        call(id, "REPLCONF ACK " + offset());
        read(id);
        actions.clear();
        return this;
    }

    void askFullSync(long id) {
        call(id, "REPLCONF listening-port 700" + id + " capa eof capa psync2");
        call(id, "PSYNC ? -1");
    }

    /// Becomes a replica, and completes a full sync at [#MASTER_OFFSET].
    ScriptedServer synced() {
        call("REPLICAOF master 6379");
        handshake();
        masterSends(FULLRESYNC + "$3\r\nrdb");
        handle(new DatasetDiscarded(), new SnapshotLoaded());
        endRound();
        toMaster.clear();
        actions.clear();
        return this;
    }

    /// Accepts the pending connection, answers up to PSYNC, and returns that request.
    String handshake() {
        handle(new MasterConnected());
        masterSends("+PONG\r\n+OK\r\n+OK\r\n");
        return takeSentToMaster().getLast();
    }

    void handle(ReplicationEvent... events) {
        Stream.of(events).forEach(replication::handle);
    }

    void masterSends(String text) {
        handle(new ReplicationEvent.MasterSent(StandardCharsets.ISO_8859_1.encode(text)));
    }

    List<String> takeSentToMaster() {
        List<String> sent = List.copyOf(toMaster);
        toMaster.clear();
        return sent;
    }

    /// Reads from a replica's connection until nothing more comes.
    String read(long replica) {
        replication.flush();
        StringBuilder all = new StringBuilder();
        while (output.containsKey(replica)) {
            all.append(output.remove(replica));
            handle(new ReplicaTook(replica));
        }
        return all.toString();
    }

    Session session(long client) {
        return sessions.computeIfAbsent(client, id -> new Session(id, true));
    }

    Reply call(String line) {
        return call(CLIENT, line);
    }

    Reply call(long client, String line) {
        try {
            return table.find(request(line)).orElseThrow().handler().orElseThrow().handle(session(client), request(line));
        } catch (CommandException refused) {
            return refused.error();
        }
    }

    void write(String line) {
        write(CLIENT, line);
    }

    /// Publishes `line` as the effect of a client's command.
    void write(long client, String line) {
        keyspace.effects().also(session(client).database(), request(line));
        keyspace.effects().handOut();
        lastOffsets.put(client, offset());
    }

    /// What the event loop does before it sleeps.
    void endRound() {
        aof.log().flush();
        replication.flush();
    }

    void passSeconds(int seconds) {
        for (int i = 0; i < seconds; i++) {
            clock.advance(Duration.ofSeconds(1));
            replication.tick();
            endRound();
        }
    }

    long offset() {
        return replication.offset();
    }

    Map<String, String> info() {
        InfoPage page = new InfoPage();
        replication.report(page);
        Map<String, String> fields = new LinkedHashMap<>();
        page.sections().values().forEach(fields::putAll);
        return fields;
    }

    String info(String field) {
        return info().getOrDefault(field, "absent");
    }

    static Request request(String line) {
        return Request.of(line.split(" ", -1));
    }

    /// Encodes a command without the production encoder.
    static String resp(String line) {
        String[] words = line.split(" ", -1);
        return Stream.of(words).map(word -> "$" + word.length() + "\r\n" + word + "\r\n")
                .collect(Collectors.joining("", "*" + words.length + "\r\n", ""));
    }

    static String resp(List<String> lines) {
        return lines.stream().map(ScriptedServer::resp).collect(Collectors.joining());
    }

    private static String line(Request request) {
        return request.words().stream().map(Bytes::toLatin1).collect(Collectors.joining(" "));
    }

    /// A master ignores the case of a command's name.
    private static String withUpperCaseName(Request request) {
        String name = request.name().toLatin1();
        return name.toUpperCase(Locale.ROOT) + line(request).substring(name.length());
    }

    @Override
    public void perform(ReplicationAction action) {
        switch (action) {
            case ReplicationAction.SendToMaster(Request request) -> toMaster.add(withUpperCaseName(request));
            case ReplicationAction.Apply(List<Request> requests) -> requests.forEach(request -> {
                applied.add(line(request));
                write(0, line(request));
            });
            case ReplicationAction.StoreSnapshot(ByteBuffer bytes) ->
                    snapshot.append(StandardCharsets.ISO_8859_1.decode(bytes));
            case ReplicationAction.Send(long replica, ByteBuffer bytes) ->
                    output.merge(replica, StandardCharsets.ISO_8859_1.decode(bytes).toString(), String::concat);
            case ReplicationAction.ChangeRole change -> change.master().ifPresent(_ -> sessions.values().stream()
                    .filter(Session::isBlocked).forEach(session -> unblock(session, Reply.error("UNBLOCKED"))));
            case ReplicationAction.Unblock(Session client, Reply reply) -> unblock(client, reply);
            case ReplicationAction.RegisterMaster() -> registrations++;
            case ReplicationAction.RegisterReplica(long replica) -> attached.add(replica);
            case ReplicationAction.ForgetReplica(long replica) -> attached.remove(replica);
            default -> actions.add(action);
        }
    }

    private void unblock(Session session, Reply reply) {
        keyspace.blockedClients().forget(session);
        session.unblock();
        unblocked.add(reply);
    }

    @Override
    public Optional<Command> command(Request request) {
        return DATA_COMMANDS.findReplayed(request);
    }

    @Override
    public boolean mustWait(List<Request> requests) {
        return isPaused;
    }

    @Override
    public boolean isPaused() {
        return isPaused;
    }

    @Override
    public boolean isFailingOver() {
        return isClusterFailover;
    }

    @Override
    public long lastOffset(long client) {
        return lastOffsets.getOrDefault(client, 0L);
    }

    @Override
    public String hostOf(long client) {
        return "host" + client;
    }

    private record RecordedLog(List<String> lines) implements Notices {

        @Override
        public void notice(String text) {
            lines.add(text);
        }

        @Override
        public void warning(String text) {
            lines.add(text);
        }
    }
}
