package readis.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import readis.persistence.Notices;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.ReplyEncoder;
import readis.protocol.Request;
import readis.protocol.RespVersion;
import readis.protocol.WireBuffer;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Gate;
import readis.protocol.command.KeySpec;
import readis.protocol.command.Session;
import readis.storage.Database;
import readis.storage.Keyspace;
import readis.storage.SipHash;
import readis.storage.Storage;
import readis.storage.Value;

/// One real [Cluster] whose peers, clock and server are played by the test. Each event ends with a round of the event loop.
final class ScriptedNode implements ServerWithoutClients, ClusterNetwork {

    static final long TIMEOUT = 2000;

    /// A message that the node has sent.
    record Sent(String to, ClusterMessage message) {
    }

    final Keyspace keyspace = new Keyspace(new SipHash(1, 2), _ -> false);
    final Session session = new Session(1, true);
    final Cluster cluster;
    final ClusterMap map;
    final List<Sent> sent = new ArrayList<>();
    /// What the node has asked of its server, such as `follow a`.
    final List<String> calls = new ArrayList<>();
    final List<String> log = new ArrayList<>();
    /// The commands of the client's open transaction.
    final List<Request> queued = new ArrayList<>();
    /// The peer of each open link.
    final Map<Long, String> links = new TreeMap<>();
    /// Runs when the node releases its messages.
    Runnable onFlush = () -> { };
    final List<Request> moduleData = new ArrayList<>();
    MigrationPool migrationPool = NoMigrationPool.INSTANCE;
    /// Whether the server's replication link to that peer is up.
    Predicate<String> isLinkedTo;
    String file = "";
    long now = 1_700_000_000_000L;
    long offset = 100;
    long masterSilence;
    long unsentBytes;
    int hz = 10;

    private Optional<CommandTable> table = Optional.empty();

    ScriptedNode(String name, Topology topology) {
        this(topology.file(name));
    }

    /// Starts from this `nodes.conf`, with a link and an unanswered PING to every peer.
    ScriptedNode(String nodes) {
        this(nodes, _ -> true);
    }

    ScriptedNode(String nodes, Predicate<String> isLinkedTo) {
        this.isLinkedTo = isLinkedTo;
        cluster = new Cluster(this, this, keyspace, this::instant, new SplittableRandom(1), new Recorder(log));
        map = cluster.context().map();
        set("node-timeout", TIMEOUT).set("require-full-coverage", false);
        try {
            cluster.begin(nodes);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        tick(0);
        sent.clear();
        calls.clear();
    }

    private Instant instant() {
        return Instant.ofEpochMilli(now);
    }

    /// Changes the setting `cluster-NAME`.
    ScriptedNode set(String name, Object value) {
        cluster.directives().stream().filter(setting -> setting.name().equals("cluster-" + name)).findFirst().orElseThrow()
                .set(value instanceof Boolean yes ? yes ? "yes" : "no" : value.toString());
        return this;
    }

    ClusterNode node(String name) {
        return map.node(Topology.id(name)).orElseThrow();
    }

    boolean isUp() {
        return cluster.context().health().isUp();
    }

    /// Advances the clock without a tick, so no peer is pinged or suspected.
    void advance(long milliseconds) {
        now += milliseconds;
        cluster.beforeSleep();
        cluster.flush();
    }

    /// Advances the clock and runs one tick.
    void tick(long milliseconds) {
        now += milliseconds;
        cluster.tick();
        advance(0);
    }

    /// Begins a message that agrees with what this node knows about the peer.
    PeerMessage from(String name) {
        return new PeerMessage(this, name);
    }

    /// The outbound link to a peer, or a new inbound one.
    long link(String peer, boolean prefersOutbound) {
        long link = map.nodes().stream().filter(node -> prefersOutbound && node.ip().equals(peer))
                .flatMap(node -> cluster.bus().links().to(node).stream()).map(open -> open.number).findFirst()
                .orElseGet(() -> cluster.bus().accepted(peer, "here"));
        links.put(link, peer);
        return link;
    }

    void receive(long link, byte[] bytes) {
        cluster.bus().received(link, ByteBuffer.wrap(bytes));
        advance(0);
    }

    List<Sent> sent(MessageType type) {
        return sent.stream().filter(one -> one.message().type() == type).toList();
    }

    List<String> recipients(MessageType type) {
        return sent(type).stream().map(Sent::to).toList();
    }

    /// Splits a line into words. `@a` stands for the ID of `a`, and `#0` for a hash tag of slot 0.
    static Request request(String line) {
        return Request.of(Stream.of(line.replace("#0", "{06S}").replace("#1", "{Qi}").replace("#2", "{5L5}").split(" "))
                .map(word -> word.startsWith("@") ? Topology.id(word.substring(1)) : word).toArray(String[]::new));
    }

    Command command(Request request) {
        if (table.isEmpty()) {
            Storage storage = new Storage(keyspace, this::instant, new SplittableRandom(1), () -> 1024, () -> { });
            table = Optional.of(new CommandTable(Stream.of(storage.commands(), cluster.commands(), otherRows())
                    .flatMap(List::stream).toList()));
        }
        return table.orElseThrow().find(request).orElseThrow();
    }

    /// The rows of other modules that routing treats specially.
    private static List<Command> otherRows() {
        return Stream.of(Command.named("multi"), Command.named("exec"), Command.named("replicaof"), Command.named("slaveof"),
                Command.named("failover"), Command.named("eval").arity(4).keys(KeySpec.at(3, "RW access update")),
                Command.named("spublish").arity(3).flags(CommandFlag.PUBSUB).keys(KeySpec.at(1, "not_key")),
                Command.named("restore-asking").arity(2).flags(CommandFlag.WRITE, CommandFlag.ASKING)
                        .keys(KeySpec.at(1, "OW update")))
                .map(row -> row.group("generic").since("1.0.0").summary("A stub.").runs((_, _) -> Reply.OK)).toList();
    }

    /// Runs a command without any gate, and returns the reply as text.
    String call(String line) {
        return text(reply(request(line)));
    }

    Reply reply(Request request) {
        try {
            return command(request).handler().orElseThrow().handle(session, request);
        } catch (CommandException refused) {
            return refused.error();
        } finally {
            advance(0);
        }
    }

    /// The error with which `gate` answers, or `pass`.
    String verdict(Gate gate, Request request) {
        return gate.check(session, command(request), request) instanceof Gate.Verdict.Answer(Reply reply) ? text(reply)
                : "pass";
    }

    String route(String line) {
        return verdict(cluster.gates()::check, request(line));
    }

    /// The values of a reply's RESP2 form, separated by spaces, with IDs shortened to `@a`.
    private static String text(Reply reply) {
        WireBuffer wire = new WireBuffer();
        ReplyEncoder.encode(reply, RespVersion.RESP2, wire);
        return StandardCharsets.UTF_8.decode(wire.waiting()).toString().replaceAll("(?m)^[*$].*\r\n|^[-+:]", "")
                .replace("\r\n", " ").replaceAll("0{39}", "@").strip();
    }

    @Override
    public void connect(long link, String ip, int port) {
        links.put(link, ip);
    }

    @Override
    public void send(long link, byte[] message) {
        ByteBuffer bytes = ByteBuffer.wrap(message);
        MessageType type = MessageDecoder.type(bytes).orElseThrow();
        sent.add(new Sent(links.get(link), MessageDecoder.decode(type, bytes).orElseThrow()));
    }

    @Override
    public void close(long link) {
        links.remove(link);
    }

    @Override
    public void flush() {
        onFlush.run();
    }

    @Override
    public long waiting(long link) {
        return unsentBytes;
    }

    @Override
    public Optional<String> normalized(String text) {
        return Optional.of(text).filter(ip -> ip.length() == 1);
    }

    @Override
    public int ticksPerSecond() {
        return hz;
    }

    @Override
    public long offset() {
        return offset;
    }

    @Override
    public boolean isSyncedWith(String host, int port) {
        return isLinkedTo.test(host);
    }

    @Override
    public long masterSilence() {
        return masterSilence;
    }

    @Override
    public void save(String nodes) {
        file = nodes;
    }

    @Override
    public void follow(String host, int port) {
        calls.add("follow " + host);
    }

    @Override
    public void promote() {
        calls.add("promote");
    }

    @Override
    public void holdWrites(boolean wanted) {
        calls.add(wanted ? "pause" : "resume");
    }

    @Override
    public void unblock(Session blocked, Reply reply) {
        calls.add("unblock " + text(reply));
    }

    @Override
    public void publish(boolean isSharded, Bytes channel, Bytes text) {
        calls.add((isSharded ? "spublish " : "publish ") + channel + " " + text);
    }

    @Override
    public void receivedForModule(long module, Bytes message) {
        calls.add("module " + module + " " + message);
    }

    @Override
    public void endShardSubscriptions(Predicate<Bytes> isLost) {
        Stream.of("#0", "#1").filter(tag -> isLost.test(request(tag).name())).forEach(tag -> calls.add("end " + tag));
    }

    @Override
    public boolean isInTransaction(Session client) {
        return !queued.isEmpty();
    }

    @Override
    public void forEachQueued(Session client, BiConsumer<Command, Request> visitor) {
        queued.forEach(request -> visitor.accept(command(request), request));
    }

    @Override
    public MigrationPool migrationPool() {
        return migrationPool;
    }

    @Override
    public Bytes payload(Value value) {
        return Bytes.of("dump");
    }

    @Override
    public List<Request> dataOfModules(Database database, Bytes key) {
        return moduleData;
    }

    private record Recorder(List<String> lines) implements Notices {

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
