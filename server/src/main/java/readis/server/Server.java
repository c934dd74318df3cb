package readis.server;

import static readis.server.execution.CommandGate.gate;
import static readis.server.execution.CommandOrigin.AOF;
import static readis.server.execution.CommandOrigin.CLIENT;
import static readis.server.execution.CommandOrigin.MASTER;
import static readis.server.execution.CommandOrigin.MODULE;
import static readis.server.execution.CommandOrigin.SCRIPT;
import static readis.server.execution.CommandOrigin.TRANSACTION;
import static readis.server.execution.CommandOrigin.UNBLOCKED;
import static readis.server.execution.CommandOrigin.XRAY;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import readis.expiration.ClockDeadlines;
import readis.expiration.Eviction;
import readis.expiration.Expiration;
import readis.observability.Observability;
import readis.persistence.Disk;
import readis.persistence.FileDisk;
import readis.persistence.Loading;
import readis.persistence.Persistence;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Directive;
import readis.protocol.command.Door;
import readis.protocol.command.Session;
import readis.protocol.command.Subsystem;
import readis.pubsub.PubSub;
import readis.scripting.Scripting;
import readis.security.Security;
import readis.server.client.Authentication;
import readis.server.client.ClientCommands;
import readis.server.client.ClientConnection;
import readis.server.client.ClientEviction;
import readis.server.client.ClientLifecycle;
import readis.server.client.ClientList;
import readis.server.client.ClientPause;
import readis.server.client.ClientState;
import readis.server.client.ClientUnblocker;
import readis.server.client.ClientUsers;
import readis.server.client.Clients;
import readis.server.client.ProtectedAction;
import readis.server.client.PushSender;
import readis.server.cluster.ServerCluster;
import readis.server.config.Configuration;
import readis.server.config.ServerSettings;
import readis.server.debug.DebugCommand;
import readis.server.execution.CommandExecutor;
import readis.server.execution.CommandGate;
import readis.server.execution.CommandOrigin;
import readis.server.execution.EventsWhileBlocked;
import readis.server.execution.MemoryGate;
import readis.server.execution.ModuleHooks;
import readis.server.execution.RequestHandler;
import readis.server.execution.TransactionGates;
import readis.server.execution.XrayCommand;
import readis.server.modules.Modules;
import readis.server.network.ClientLimits;
import readis.server.network.ClientServices;
import readis.server.network.EventLoop;
import readis.server.network.PeerNetwork;
import readis.server.persistence.AofReplay;
import readis.server.persistence.DiskAclFile;
import readis.server.persistence.LibraryPayloads;
import readis.server.persistence.PropagationErrors;
import readis.server.persistence.ServerPersistence;
import readis.server.process.LoopClock;
import readis.server.process.ServerMode;
import readis.server.process.ServerScriptLog;
import readis.server.process.Version;
import readis.server.replication.ServerReplication;
import readis.server.sentinel.ServerSentinel;
import readis.server.shutdown.Shutdown;
import readis.server.statistics.MemoryReport;
import readis.server.statistics.ServerReport;
import readis.server.statistics.Statistics;
import readis.server.statistics.UnusedMechanismsReport;
import readis.storage.DeadlinePolicy;
import readis.storage.Keyspace;
import readis.storage.SipHash;
import readis.storage.Storage;
import readis.transactions.Transactions;

/// The composition root: which subsystems there are, how they are joined, and which gates a command has to pass.
///
/// It opens no socket and starts no thread: [ServerLoop] does, and brings the requests of clients. So a test holds a whole
/// server in one variable, and turns its clock by hand.
///
/// Owned by the command thread.
public class Server {

    private final Environment environment;
    private final EventLoop loop;
    private final PeerNetwork network;
    private final LoopClock clock;
    private final ServerSettings settings = ServerSettings.defaults();
    private final Statistics statistics = new Statistics(() -> environment().clock().nanoTime());
    private final PropagationErrors propagationErrors = new PropagationErrors(settings.propagationErrors(), statistics);
    private final Clients clients = new Clients();
    private final PushSender sender = new PushSender(clients);
    private final AofReplay replay = new AofReplay(this::table, runner(AOF), propagationErrors);
    private final XrayCommand xray;
    private final Security security;
    private final EventsWhileBlocked events;
    private final ClientPause pause;
    private final ServerReplication replication;
    private final Keyspace keyspace;
    private final Transactions transactions;
    private final PubSub pubSub;
    private final Observability observability;
    private final Scripting scripting;
    private final Expiration expiration;
    private final Eviction eviction;
    private final ClientEviction clientEviction;
    private final Modules modules = new Modules(clients);
    private final ServerPersistence files;
    private final Shutdown shutdown;
    private final ServerCluster cluster;
    private final DebugCommand debug;
    private final ClientUnblocker unblocker;
    private final ClientLifecycle lifecycle;
    private final List<Subsystem> subsystems;
    private final CommandTable table;
    private final Configuration configuration;
    private final CommandExecutor executor;

    /// Joins the subsystems.
    ///
    /// @param time the clock by which keys expire
    /// @param random the source of secrets: a strong one outside tests
    public Server(InstantSource time, RandomGenerator random) {
        this(time, random, new FileDisk());
    }

    /// @param disk holds the server's files
    Server(InstantSource time, RandomGenerator random, Disk disk) {
        this(time, random, disk, ServerMode.STANDALONE);
    }

    Server(InstantSource time, RandomGenerator random, Disk disk, ServerMode mode) {
        this(Environment.system(time, random, disk), mode);
    }

    /// A server that reaches the outside world only through `environment`.
    public Server(Environment environment, ServerMode mode) {
        this.environment = environment;
        RandomGenerator random = environment.random();
        Disk disk = environment.disk();
        loop = new EventLoop(environment.transport());
        network = new PeerNetwork(loop, settings);
        clock = new LoopClock(environment.clock());
        events = new EventsWhileBlocked(clock);
        pause = new ClientPause(clock);
        Loading loading = new Loading(clock);
        replication = joinedReplication(random);
        keyspace = new Keyspace(SipHash.seededBy(random), expirationPolicy(loading));
        transactions = new Transactions(keyspace, runner(TRANSACTION));
        pubSub = new PubSub(keyspace, sender, clients::session, session -> transactions.queued(session) >= 0);
        observability = new Observability(clock::now, sender, clients, statistics, keyspace.hashing());
        scripting = joinedScripting();
        security = joinedSecurity(disk, random);
        unblocker = joinedUnblocker();
        lifecycle = joinedLifecycle();
        RandomGenerator dice = new SplittableRandom(random.nextLong());
        expiration = new Expiration(keyspace, clock, clock::nanoTime, settings.ticksPerSecond()::value);
        eviction = new Eviction(keyspace, this::bytesBesideKeys, clock::nanoTime, dice);
        clientEviction = new ClientEviction(clients, clock, eviction::limit, environment.process().heapLimit());
        MemoryReport memory = joinedMemory();
        Storage storage = new Storage(keyspace, clock, dice, bulkLimit(loading), memory);
        files = new ServerPersistence(disk, environment.background(), storage, keyspace, clock, loading, scripting, modules,
                transactions, replay);
        replication.join(keyspace, files, lifecycle, unblocker);
        xray = new XrayCommand(new ProtectedAction(settings.xrayCommand(), clients), this::table, runner(XRAY), keyspace,
                files::unwrittenBytes, replication.module()::streamedBytes, clock);
        shutdown = joinedShutdown();
        debug = joinedDebugging(storage, dice);
        cluster = joinedCluster(disk, random);
        subsystems = subsystems(storage, memory, random, () -> cluster.mode(mode));
        table = new CommandTable(ServerSentinel.commands(sentinel(), gathered(Subsystem::commands)));
        configuration = new Configuration(gathered(Subsystem::directives));
        sentinel().ifPresent(configuration::understand);
        executor = executor(loading, dice);
    }

    /// All subsystems, in the order in which they report to INFO. A new subsystem joins the server here, and its gate
    /// below.
    private List<Subsystem> subsystems(Storage storage, MemoryReport memory, RandomGenerator random,
            Supplier<ServerMode> mode) {
        List<Subsystem> all = new ArrayList<>(List.of(
                new ServerReport(statistics, settings, clients, clock, random, this::configuration, mode,
                        environment.process().pid()),
                shutdown, new UnusedMechanismsReport(), memory,
                storage, expiration, eviction, clientEviction, transactions, pubSub, observability,
                scripting, files.formats(), files, replication.module(), cluster.module(),
                security, debug, xray, modules,
                new ConnectionCommands(new Authentication(security), pubSub::isListening, lifecycle::reset, mode,
                        replication.module()::isMaster),
                new ClientCommands(new ClientList(clients, clock, security::user), pubSub.trackingCommands(), pause,
                        unblocker),
                new ServerCommands(this::table, this::configuration,
                        new ProtectedAction(settings.guardedSettings(), clients), files, () -> subsystems, clock, mode)));
        all.addAll(environment.process().monitors(observability.latency(), eviction::usedMemory));
        if (mode.get() == ServerMode.SENTINEL) {
            all.add(new ServerSentinel(clock, settings, pubSub, this::configuration, random, network));
        }
        return List.copyOf(all);
    }

    /// What a command has to pass before it runs, in this order: the first answer is the one that the client gets. Beside
    /// each gate stand the origins of the commands that have to pass it.
    private List<CommandGate> gates(Loading loading) {
        TransactionGates contents = new TransactionGates(transactions, pause, replication.module().gates());
        return List.of(
                gate("words", CommandExecutor::checkWords, CLIENT),
                gate("debug", debug::check, CLIENT),
                gate("password", security::checkAuthenticated, CLIENT, UNBLOCKED),
                gate("transaction", transactions::checkAllowed, CLIENT),
                gate("permissions", security.permissions()::checkRequest, CLIENT, UNBLOCKED),
                gate("permissions", security.permissions()::checkQueued, TRANSACTION),
                gate("permissions", security.permissions()::checkScript, SCRIPT),
                gate("permissions", security.permissions()::checkModule, MODULE),
                gate("modules", modules::check, CLIENT, UNBLOCKED, TRANSACTION, SCRIPT, MODULE).when(modules::hasGates),
                gate("slot", cluster.module().gates()::check, CLIENT),
                gate("slot", cluster.module().gates()::checkScript, SCRIPT),
                gate("slot", cluster.module().gates()::checkModule, MODULE),
                gate("database", cluster.module().gates()::checkDatabase, TRANSACTION, SCRIPT, MODULE),
                gate("memory", new MemoryGate(eviction, transactions, events, observability.latency(), clock),
                        CLIENT, UNBLOCKED),
                gate("disk", files.writeErrors()::check, CLIENT, UNBLOCKED),
                gate("disk", files.writeErrors()::checkScript, SCRIPT),
                gate("read-only replica", contents::checkWrite, CLIENT, UNBLOCKED, SCRIPT, MODULE),
                gate("replicas", replication.module().gates()::checkOldReplicas, CLIENT, UNBLOCKED, SCRIPT, TRANSACTION),
                gate("subscriber", pubSub::check, CLIENT),
                gate("monitor", observability::check, CLIENT),
                gate("stale replica", contents::checkStale, CLIENT, UNBLOCKED, SCRIPT),
                gate("loading", loading::check, CLIENT, UNBLOCKED),
                gate("busy script", scripting::checkBusy, CLIENT),
                gate("replica", replication.module().gates()::checkSender, CLIENT),
                gate("pause", contents::checkPause, CLIENT, UNBLOCKED),
                gate("queue", transactions::queue, CLIENT, AOF, MASTER));
    }

    private long bytesBesideKeys() {
        return clients.bufferBytes() + scripting.textBytes() + cluster.module().memoryUsage() + modules.memoryUsage();
    }

    private <T> List<T> gathered(Function<Subsystem, List<T>> part) {
        return subsystems.stream().map(part).flatMap(List::stream).toList();
    }

    private Scripting joinedScripting() {
        return new Scripting(Version.REDIS, keyspace, this::table, runner(SCRIPT), clock::nanoTime, events::run,
                () -> eviction.isOutOfMemory(), new ServerScriptLog(statistics::refused),
                new LibraryPayloads(this::persistence));
    }

    private MemoryReport joinedMemory() {
        return new MemoryReport(keyspace, eviction, clients, scripting, replication.module(), () -> cluster().module(),
                () -> files().unwrittenBytes(), environment.process());
    }

    private Security joinedSecurity(Disk disk, RandomGenerator random) {
        return new Security(this::table, new ClientUsers(clients, transactions, clock),
                new DiskAclFile(disk, () -> files().path()), clock, random);
    }

    private ClientLifecycle joinedLifecycle() {
        return new ClientLifecycle(
                clients, clock, security, transactions, pubSub, observability, unblocker, () -> subsystems);
    }

    private ServerReplication joinedReplication(RandomGenerator random) {
        return new ServerReplication(
                clients, pause, this::table, runner(MASTER), clock, settings, statistics, propagationErrors, random,
                network);
    }

    private ServerCluster joinedCluster(Disk disk, RandomGenerator random) {
        return new ServerCluster(disk, network, settings, files, keyspace, replication.module(), transactions, scripting,
                pubSub, modules, unblocker, pause, clock, random);
    }

    private ClientUnblocker joinedUnblocker() {
        return new ClientUnblocker(keyspace.blockedClients(), clients, this::retry, replication::result,
                (session, reply) -> executor.endWait(session, reply));
    }

    private Shutdown joinedShutdown() {
        return new Shutdown(files, replication.module(), pause, clock, keyspace.blockedClients(), unblocker,
                scripting::busyReply);
    }

    private DebugCommand joinedDebugging(Storage storage, RandomGenerator random) {
        return new DebugCommand(keyspace, files, expiration::activate, scripting::allowEveryCommand,
                storage::isolateElementsFrom, replication.module()::replicateAlone, this::configuration,
                random, new ProtectedAction(settings.debugCommand(), clients), () -> cluster().module(), clock);
    }

    private CommandExecutor executor(Loading loading, RandomGenerator random) {
        modules.join(new ServerModuleHost(this, clock, random, runner(MODULE), runner(AOF), sender, statistics));
        ModuleHooks hooks = new ModuleHooks(transactions, pubSub, observability, scripting);
        return new CommandExecutor(table, xray.watching(gates(loading)), hooks, keyspace, clock, statistics);
    }

    private RequestHandler requests() {
        return new RequestHandler(executor, unblocker, events, propagationErrors, replication.module()::offset);
    }

    /// Runs commands of that origin.
    private Door runner(CommandOrigin origin) {
        return (session, command, request) -> executor.execute(origin, session, command, request);
    }

    /// Runs the command of a blocked client again.
    private Reply retry(Session session, Request request) {
        Reply reply = executor.execute(UNBLOCKED, session, table.find(request).orElseThrow(), request);
        ClientState.of(session).ranUpTo(replication.module().offset());
        return reply;
    }

    /// `proto-max-bulk-len` limits clients, not the AOF or a master.
    private LongSupplier bulkLimit(Loading loading) {
        return replication.module().lifting(loading.lifting(settings.bulkLength()::value));
    }

    /// Expired by the clock; but not while a pause, a load or a master says otherwise.
    private DeadlinePolicy expirationPolicy(Loading loading) {
        return replication.module().hiding(loading.sparing(pause.hiding(new ClockDeadlines(clock))));
    }

    ServerReplication replication() {
        return replication;
    }

    /// A client inside this process, which has no connection and never leaves.
    public Session newSession() {
        return lifecycle.connect(ClientConnection.NONE).session();
    }

    /// Runs `request` for `session` and gives the reply; see [RequestHandler#handle].
    public Reply dispatch(Session session, Request request) {
        clock.refresh();
        return requests().handle(session, request);
    }

    /// Does the housekeeping of all subsystems; to be called `hz` times a second.
    public void tick() {
        housekeeping().tick();
    }

    /// The keys and values.
    public Keyspace keyspace() {
        return keyspace;
    }

    /// The formats of files.
    public Persistence persistence() {
        return files.formats();
    }

    /// All commands.
    public CommandTable table() {
        return table;
    }

    /// All settings.
    public Collection<Directive<?>> directives() {
        return configuration.directives();
    }

    /// What connections need to serve their clients.
    public ClientServices clientServices() {
        ClientLimits limits = new ClientLimits(settings, clients, security::isOpen, security::isRequired,
                transactions::queuedBytes, replication.module()::backlogSize);
        return new ClientServices(
                clients, clientEviction, lifecycle, limits, requests(), shutdown::isStopping, settings, clock, statistics);
    }

    public Configuration configuration() {
        return configuration;
    }

    Optional<ServerSentinel> sentinel() {
        return subsystems.stream().filter(ServerSentinel.class::isInstance).map(ServerSentinel.class::cast).findFirst();
    }

    Environment environment() {
        return environment;
    }

    EventLoop eventLoop() {
        return loop;
    }

    Shutdown shutdown() {
        return shutdown;
    }

    ServerCluster cluster() {
        return cluster;
    }

    CommandExecutor executor() {
        return executor;
    }

    ServerSettings settings() {
        return settings;
    }

    Security security() {
        return security;
    }

    ServerPersistence files() {
        return files;
    }

    Housekeeping housekeeping() {
        return new Housekeeping(clock, subsystems, clients, settings, unblocker, pause, files, eviction, debug,
                observability.latency(), expiration);
    }

    EventsWhileBlocked eventsWhileBlocked() {
        return events;
    }
}
