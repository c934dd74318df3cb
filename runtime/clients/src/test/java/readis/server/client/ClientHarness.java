package readis.server.client;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import readis.expiration.ClockDeadlines;
import readis.expiration.Eviction;
import readis.expiration.Expiration;
import readis.observability.Observability;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Gate;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Session;
import readis.protocol.command.Subsystem;
import readis.pubsub.PubSub;
import readis.security.AclFile;
import readis.security.Security;
import readis.seed.Seed;
import readis.server.process.LoopClock;
import readis.storage.DeadlinePolicy;
import readis.storage.Keyspace;
import readis.storage.SipHash;
import readis.storage.Storage;
import readis.transactions.Transactions;

/// The parts of a server up to this module, wired as in `Server`: a keyspace with all data types, the subsystems that keep
/// state per client, and the clients themselves, on a [TestClock].
///
/// The dispatcher depends on this module, so here a request goes straight to its handler, past only the pause and the queue
/// of MULTI. All later modules use the subclass `TestServer` in `runtime/dispatch`, which runs the real dispatcher.
public class ClientHarness {

    /// The size of the heap that [ClientEviction] assumes, in bytes.
    public static final long HEAP = 1L << 32;

    private static final long LONGEST_STRING = 512L << 20;

    public final TestClock time = new TestClock();
    public final LoopClock clock = new LoopClock(time);
    public final RandomGenerator random = Seed.random();
    public final Clients clients = new Clients();
    public final PushSender sender = new PushSender(clients);
    public final ClientPause pause = new ClientPause(clock);
    private DeadlinePolicy expiry = pause.hiding(new ClockDeadlines(clock));
    public final Keyspace keyspace = new Keyspace(SipHash.seededBy(random), new CurrentExpiry());
    public final Storage storage = new Storage(keyspace, clock, random, () -> LONGEST_STRING, () -> { });
    public final Expiration expiration = new Expiration(keyspace, clock, clock::nanoTime, () -> 10);
    public final Eviction eviction = new Eviction(keyspace, clients::bufferBytes, clock::nanoTime, random);
    public final Transactions transactions = new Transactions(keyspace, this::runQueued);
    public final PubSub pubSub =
            new PubSub(keyspace, sender, clients::session, session -> transactions.queued(session) >= 0);
    public final Observability observability = new Observability(clock::now, sender, clients, Map::of, keyspace.hashing());
    public final Security security =
            new Security(this::table, new ClientUsers(clients, transactions, clock), new NoAclFile(), clock, random);
    private Function<Session, Reply> timeoutReply = _ -> Reply.NULL_ARRAY;
    public final ClientUnblocker unblocker = new ClientUnblocker(keyspace.blockedClients(), clients, this::retry,
            session -> timeoutReply.apply(session), this::endWait);
    public final ClientLifecycle lifecycle =
            new ClientLifecycle(clients, clock, security, transactions, pubSub, observability, unblocker, this::subsystems);
    public final ClientEviction clientEviction = new ClientEviction(clients, clock, eviction::limit, HEAP);

    private final List<Subsystem> subsystems = new ArrayList<>(List.of(storage, expiration, eviction, clientEviction,
            transactions, pubSub, observability, security,
            new ClientCommands(new ClientList(clients, clock, security::user), pubSub.trackingCommands(), pause,
                    unblocker)));
    private final List<Command> extraCommands = new ArrayList<>();
    private Optional<CommandTable> table = Optional.empty();

    /// Adds subsystems, with their commands, settings and periodic work. Call it before the first request.
    public void add(Subsystem... more) {
        checkNotStarted();
        subsystems.addAll(List.of(more));
    }

    /// Adds a command. Call it before the first request.
    public void add(Command command) {
        checkNotStarted();
        extraCommands.add(command);
    }

    /// Wraps the policy by which keys expire, as loading and replication do.
    public void wrapExpiry(UnaryOperator<DeadlinePolicy> wrapper) {
        expiry = wrapper.apply(expiry);
    }

    /// Sets the source of the reply to a blocked client that times out. By default it is a null array.
    public void timeOutWith(Function<Session, Reply> reply) {
        timeoutReply = reply;
    }

    protected final void checkNotStarted() {
        if (table.isPresent()) {
            throw new IllegalStateException("add subsystems, commands and gates before the first request");
        }
    }

    public List<Subsystem> subsystems() {
        return subsystems;
    }

    /// All commands. The first call builds the table.
    public CommandTable table() {
        if (table.isEmpty()) {
            Stream<Command> commands = subsystems.stream().flatMap(subsystem -> subsystem.commands().stream());
            table = Optional.of(new CommandTable(Stream.concat(commands, extraCommands.stream()).toList()));
        }
        return table.get();
    }

    /// Changes a setting of a subsystem, as CONFIG SET does.
    public void set(String name, String value) {
        subsystems.stream().flatMap(subsystem -> subsystem.directives().stream())
                .filter(directive -> directive.name().equals(name)).findFirst().orElseThrow().set(value);
    }

    /// The value of an INFO field that a subsystem reports.
    public String info(String field) {
        InfoPage page = new InfoPage();
        subsystems.forEach(subsystem -> subsystem.report(page));
        return page.sections().values().stream().filter(section -> section.containsKey(field)).findFirst().orElseThrow()
                .get(field);
    }

    /// Connects a client from this machine.
    public TestClient connect() {
        return connect("127.0.0.1:" + (50_000 + clients.count()), "127.0.0.1:6379");
    }

    /// Connects a client; an address that starts with a slash is a Unix socket.
    public TestClient connect(String address, String localAddress) {
        return new TestClient(this, address, localAddress);
    }

    /// Lets `millis` ms pass, then resumes the clients whose pause or timeout has ended.
    public void advance(long millis) {
        time.advance(Duration.ofMillis(millis));
        clock.refresh();
        resumeClients();
    }

    /// Resumes the clients whose pause or timeout has ended, as the server does in every round.
    public void resumeClients() {
        new ClientControl(clients, pause, unblocker).resume(clock);
    }

    /// Runs a client's request, serves the clients that it unblocked, and returns what the client is sent.
    public Reply handle(Session session, Request request) {
        Reply reply = execute(session, request);
        unblocker.serve();
        ClientState client = ClientState.of(session);
        return client.isPostponed() || session.isBlocked() ? reply : client.filtered(reply);
    }

    /// Whether the pause lets a request run now.
    protected final Gate.Verdict checkPause(Session session, Command command, Request request) {
        return ClientState.of(session).role() == ClientType.REPLICA ? Gate.Verdict.PASS
                : pause.check(session, transactions.has(session, command, request, CommandFlag.WRITE)
                        || transactions.has(session, command, request, CommandFlag.MAY_REPLICATE));
    }

    /// Runs a client's request.
    protected Reply execute(Session session, Request request) {
        Command command = table().find(request).orElseThrow();
        ClientState.of(session).asks(Optional.of(command));
        if (checkPause(session, command, request) instanceof Gate.Verdict.Postpone) {
            ClientState.of(session).postpone(request);
            return Reply.NONE;
        }
        return transactions.queue(session, command, request) instanceof Gate.Verdict.Answer(Reply queued) ? queued
                : runQueued(session, command, request);
    }

    /// Runs a command of a transaction.
    protected Reply runQueued(Session session, Command command, Request request) {
        int database = session.database();
        keyspace.effects().begin();
        try {
            return command.handler().orElseThrow().handle(session, request);
        } catch (CommandException refused) {
            return refused.error();
        } finally {
            keyspace.effects().end(database, request);
        }
    }

    /// Runs the command of a blocked client again.
    protected Reply retry(Session session, Request request) {
        return execute(session, request);
    }

    /// Called when a client is unblocked without running its command again.
    protected void endWait(Session session, Reply reply) {
    }

    /// Delegates to `expiry`, which [#wrapExpiry] can replace after the keyspace was created.
    private final class CurrentExpiry implements DeadlinePolicy {
        @Override
        public boolean isDead(long deadline) {
            return expiry.isDead(deadline);
        }

        @Override
        public boolean killsAtOnce() {
            return expiry.killsAtOnce();
        }

        @Override
        public boolean mayBury() {
            return expiry.mayBury();
        }

        @Override
        public boolean mayEvict() {
            return expiry.mayEvict();
        }
    }

    private static final class NoAclFile implements AclFile {
        @Override
        public Bytes read(String name) throws IOException {
            throw new IOException("No such file or directory");
        }

        @Override
        public void write(String name, Bytes content) throws IOException {
            throw new IOException("Read-only file system");
        }
    }
}
