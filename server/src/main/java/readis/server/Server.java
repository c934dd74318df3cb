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
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import readis.expiration.ClockDeadlines;
import readis.expiration.Eviction;
import readis.expiration.Expiration;
import readis.namespaces.Namespaces;
import readis.observability.Observability;
import readis.persistence.Disk;
import readis.persistence.FileDisk;
import readis.persistence.Loading;
import readis.persistence.Persistence;
import readis.persistence.snapshot.ForklessSnapshots;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Directive;
import readis.protocol.command.Door;
import readis.protocol.command.Session;
import readis.protocol.command.Subsystem;
import readis.pubsub.PubSub;
import readis.replication.ReplicaExpirations;
import readis.replication.Replication;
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
import readis.server.debug.XrayCommand;
import readis.server.execution.CommandExecutor;
import readis.server.execution.CommandGate;
import readis.server.execution.CommandOrigin;
import readis.server.execution.EventsWhileBlocked;
import readis.server.execution.FaultInjector;
import readis.server.info.HeapGuard.Expendable;
import readis.server.info.MemoryReport;
import readis.server.info.ServerReport;
import readis.server.info.UnusedMechanismsReport;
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
import readis.server.process.Version;
import readis.server.replication.ServerReplication;
import readis.server.sentinel.ServerSentinel;
import readis.server.shutdown.Shutdown;
import readis.server.statistics.Statistics;
import readis.server.tls.ServerTls;
import readis.storage.Keyspace;
import readis.storage.SipHash;
import readis.storage.Storage;
import readis.tagging.Tagging;
import readis.transactions.Transactions;

/// The composition root: creates the subsystems, connects them, and lists the gates that a command must pass.
///
/// Read the fields from top to bottom. Each is built from those above it, which the compiler enforces. Some cycles are
/// inherent in Redis and appear as callbacks into this class: EXEC, scripts and replication run commands, although they also
/// contribute to the command table; `maxmemory` counts the memory of later subsystems; and whether a key may expire depends
/// on the replication role. No callback is invoked during construction.
///
/// Constructing a server opens no socket and starts no thread. [ServerLoop] does that.
///
/// Owned by the command thread.
public class Server {

    private final Environment environment;
    private final ServerMode startMode;

    // 1. Time, settings and connections.
    private final LoopClock clock = new LoopClock(environment.clock());
    private final ServerSettings settings = ServerSettings.defaults();
    private final Statistics statistics = new Statistics(clock::nanoTime);
    private final EventLoop loop = new EventLoop(environment.transport());
    private final Clients clients = new Clients();
    private final ServerTls tls = new ServerTls(settings, () -> files().path(), loop, clients::count);
    private final PeerNetwork network = new PeerNetwork(loop, settings, tls);
    private final PushSender sender = new PushSender(clients);
    private final ClientPause pause = new ClientPause(clock);
    private final EventsWhileBlocked events = new EventsWhileBlocked(clock);
    private final Loading loading = new Loading(clock);

    // 2. The keyspace. Keys expire by the clock, except during a pause, during loading and on a replica. Sampling needs fast
    // random numbers, not secret ones.
    private final Keyspace keyspace = new Keyspace(SipHash.seededBy(environment.random()),
            new ReplicaExpirations(this::replicationModule, loading.sparing(pause.hiding(new ClockDeadlines(clock)))));
    private final RandomGenerator fastRandom = new SplittableRandom(environment.random().nextLong());
    private final Expiration expiration = new Expiration(keyspace, clock, clock::nanoTime, settings.ticksPerSecond()::value);
    private final Eviction eviction = new Eviction(keyspace, this::bytesBesideKeys, clock::nanoTime, fastRandom);

    // 3. What clients can do with it.
    private final Transactions transactions = new Transactions(keyspace, runner(TRANSACTION));
    private final PubSub pubSub =
            new PubSub(keyspace, sender, clients::session, session -> transactions.queued(session) >= 0);
    private final Observability observability =
            new Observability(clock::now, sender, clients, statistics, keyspace.hashing());
    private final Scripting scripting = new Scripting(Version.REDIS, keyspace, this::table, runner(SCRIPT), clock::nanoTime,
            events::run, eviction::isOutOfMemory, new ServerScriptLog(statistics::refused),
            new LibraryPayloads(this::persistence));
    private final Modules modules = new Modules(clients,
            new ServerModuleHost(this, clock, fastRandom, runner(MODULE), runner(AOF), sender, statistics),
            List.of(Tagging::new, Namespaces::new));
    private final MemoryReport memory = new MemoryReport(keyspace, eviction, clients, scripting, this::replicationModule,
            () -> cluster().module(), () -> files().unwrittenBytes(), environment.process());
    private final Storage storage = new Storage(keyspace, clock, fastRandom, loading.lifting(this::bulkLimit), memory);

    // 4. Files.
    private final PropagationErrors propagationErrors = new PropagationErrors(settings.propagationErrors(), statistics);
    private final ServerPersistence files = new ServerPersistence(environment.disk(), environment.background(), storage,
            keyspace, clock, loading, scripting, modules, transactions,
            new AofReplay(this::table, runner(AOF), propagationErrors));

    // 5. The life cycle of a client.
    private final Security security = new Security(this::table, new ClientUsers(clients, transactions, clock),
            new DiskAclFile(environment.disk(), files::path), clock, environment.random());
    private final ClientUnblocker unblocker = new ClientUnblocker(keyspace.blockedClients(), clients, this::retry,
            session -> modules.timeoutReply(session).orElseGet(() -> replicationModule().timeoutReply(session)),
            (session, reply) -> executor().endWait(session, reply));
    private final ClientLifecycle lifecycle =
            new ClientLifecycle(clients, clock, security, transactions, pubSub, observability, unblocker, this::subsystems);
    private final ClientEviction clientEviction =
            new ClientEviction(clients, clock, eviction::limit, environment.process().heapLimit());

    // 6. Other servers.
    private final ServerReplication replication = new ServerReplication(clients, pause, this::table, runner(MASTER), clock,
            settings, statistics, propagationErrors, environment.random(), network, keyspace, files, lifecycle, unblocker,
            environment.process().pid());
    private final ServerCluster cluster = new ServerCluster(environment.disk(), network, settings, files, keyspace,
            replication.module(), transactions, scripting, pubSub, modules, clients, unblocker, pause, clock,
            environment.random());
    private final Optional<ServerSentinel> sentinel = startMode != ServerMode.SENTINEL ? Optional.empty()
            : Optional.of(new ServerSentinel(clock, settings, pubSub, this::configuration, environment.random(), network));

    // 7. Administration.
    private final Shutdown shutdown = new Shutdown(files, replication.module(), pause, clock, keyspace.blockedClients(),
            unblocker, scripting::busyReply);
    private final DebugCommand debug = new DebugCommand(keyspace, files, expiration::activate, scripting::allowEveryCommand,
            storage::isolateElementsFrom, replication.module()::replicateAlone, this::configuration, fastRandom,
            new ProtectedAction(settings.debugCommand(), clients), cluster.module(), clock);
    private final XrayCommand xray = new XrayCommand(new ProtectedAction(settings.xrayCommand(), clients), this::table,
            runner(XRAY), keyspace, files::unwrittenBytes, replication.module()::streamedBytes, clock);

    // 8. The commands, settings and gates of all of the above.
    private final List<Subsystem> subsystems = listSubsystems();
    private final CommandTable table = new CommandTable(ServerSentinel.commands(sentinel, gathered(Subsystem::commands)));
    private final Configuration configuration = new Configuration(gathered(Subsystem::directives));
    private final TransactionGates contents =
            new TransactionGates(transactions, pause, replication.module().gates(), loading);
    private final FaultInjector faults = new FaultInjector(eviction::simulateFull, loading::simulate);
    private final CommandExecutor executor = new CommandExecutor(table, xray.watching(gates()),
            new ModuleHooks(transactions, pubSub, observability, scripting), keyspace, clock, statistics);
    private final RequestHandler requests =
            new RequestHandler(executor, unblocker, events, propagationErrors, replication.module()::offset);
    private final Housekeeping housekeeping = new Housekeeping(clock, subsystems, clients, settings, unblocker, pause, files,
            eviction, debug, observability.latency(), expiration);

    /// A server that reaches the outside world only through `environment`.
    public Server(Environment environment, ServerMode mode) {
        this.environment = environment;
        this.startMode = mode;
        super(); // The field initializers above run here, so they can use these two.
        sentinel.ifPresent(configuration::understand);
        modules.loadBundled();
    }

    /// A server on this machine's network and disk.
    ///
    /// @param time the clock by which keys expire
    /// @param random the source of secrets: cryptographically strong outside tests
    public Server(InstantSource time, RandomGenerator random) {
        this(time, random, new FileDisk());
    }

    Server(InstantSource time, RandomGenerator random, Disk disk) {
        this(Environment.system(time, random, disk), ServerMode.STANDALONE);
    }

    /// All subsystems, in the order of their INFO fields. Listing one here registers its commands, settings and tick.
    private List<Subsystem> listSubsystems() {
        Supplier<ServerMode> mode = () -> cluster.mode(startMode);
        List<Subsystem> all = new ArrayList<>(List.of(
                new ServerReport(statistics, settings, clients, clock, environment.random(), this::configuration, mode,
                        environment.process()),
                shutdown, new UnusedMechanismsReport(), memory,
                storage, expiration, eviction, clientEviction, transactions, pubSub, observability,
                scripting, files.formats(), files, replication.module(), cluster.module(),
                security, tls, debug, xray, modules,
                new ConnectionCommands(new Authentication(security), pubSub::isListening, lifecycle::reset, mode,
                        replication.module()::isMaster),
                new ClientCommands(new ClientList(clients, clock, security::user), pubSub.trackingCommands(), pause,
                        unblocker),
                new ServerCommands(this::table, this::configuration,
                        new ProtectedAction(settings.guardedSettings(), clients), files, this::subsystems, clock, mode)));
        ForklessSnapshots snapshots = files.replicationFiles().snapshots();
        all.addAll(environment.process().monitors(observability.latency(), memory::usedMemory, List.of(
                new Expendable(cluster::hasLargeLinkBuffer, cluster::closeLargestLink),
                new Expendable(replicationModule().backlog()::isLarge, replicationModule().backlog()::release),
                new Expendable(snapshots::isRunning, snapshots::failForLackOfMemory))));
        sentinel.ifPresent(all::add);
        return List.copyOf(all);
    }

    /// The checks before a command runs, in order: the first gate that answers determines the reply. Each line names the
    /// origins of the commands that the gate applies to.
    private List<CommandGate> gates() {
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
                gate("slot", cluster.module().gates()::checkUnblocked, UNBLOCKED),
                gate("slot", cluster.module().gates()::checkModule, MODULE),
                gate("memory", new MemoryGate(eviction, transactions, events, observability.latency(), clock),
                        CLIENT, UNBLOCKED, MASTER),
                gate("disk", files.writeErrors()::check, CLIENT, UNBLOCKED),
                gate("disk", files.writeErrors()::checkScript, SCRIPT, MODULE),
                gate("read-only replica", contents::checkWrite, CLIENT, UNBLOCKED, SCRIPT, MODULE),
                gate("replicas", replication.module().gates()::checkOldReplicas,
                        CLIENT, UNBLOCKED, SCRIPT, TRANSACTION, MODULE),
                gate("subscriber", pubSub::check, CLIENT),
                gate("monitor", observability::check, CLIENT),
                gate("stale replica", contents::checkStale, CLIENT, UNBLOCKED, SCRIPT, MODULE),
                gate("slot", cluster.module().gates()::checkScript, SCRIPT),
                gate("database", cluster.module().gates()::checkDatabase, TRANSACTION, SCRIPT, MODULE),
                gate("loading", contents::checkLoading, CLIENT, UNBLOCKED, MODULE),
                gate("busy script", scripting::checkBusy, CLIENT),
                gate("replica", replication.module().gates()::checkSender, CLIENT),
                gate("injected fault", faults, CLIENT, SCRIPT).when(faults::hasGate),
                gate("pause", contents::checkPause, CLIENT, UNBLOCKED),
                gate("queue", transactions::queue, CLIENT, AOF, MASTER));
    }

    private long bytesBesideKeys() {
        return clients.bufferBytes() + scripting.textBytes() + cluster.module().memoryUsage() + modules.memoryUsage()
                + memory.backlog();
    }

    private <T> List<T> gathered(Function<Subsystem, List<T>> part) {
        return subsystems.stream().map(part).flatMap(List::stream).toList();
    }

    /// Lets a subsystem run commands, through the gates for `origin`.
    private Door runner(CommandOrigin origin) {
        return (session, command, request) -> executor.execute(origin, session, command, request);
    }

    /// Retries the command of a blocked client.
    private Reply retry(Session session, Request request) {
        Reply reply = executor.execute(UNBLOCKED, session, table.find(request).orElseThrow(), request);
        ClientState.of(session).ranUpTo(replication.module().offset());
        return reply;
    }

    /// `proto-max-bulk-len` does not apply to a master's commands, which have passed the master's own limit.
    private long bulkLimit() {
        return replicationModule().isApplying() ? Integer.MAX_VALUE : settings.bulkLength().value();
    }

    private List<Subsystem> subsystems() {
        return subsystems;
    }

    private Replication replicationModule() {
        return replication.module();
    }

    ServerReplication replication() {
        return replication;
    }

    /// Creates an in-process client, which has no connection and never disconnects.
    public Session newSession() {
        return lifecycle.connect(ClientConnection.NONE).session();
    }

    /// Runs `request` for `session` and returns the reply; see [RequestHandler#handle].
    public Reply dispatch(Session session, Request request) {
        clock.refresh();
        return requests.handle(session, request);
    }

    /// Runs the periodic work of all subsystems; to be called `hz` times per second.
    public void tick() {
        housekeeping.tick();
    }

    /// The keys and values.
    public Keyspace keyspace() {
        return keyspace;
    }

    /// The file formats and their settings.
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
                transactions::queuedBytes, replication.module().backlog()::size);
        return new ClientServices(
                clients, clientEviction, lifecycle, limits, requests, shutdown::isStopping, settings, clock, statistics);
    }

    public Configuration configuration() {
        return configuration;
    }

    Optional<ServerSentinel> sentinel() {
        return sentinel;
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

    Modules modules() {
        return modules;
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

    ServerTls tls() {
        return tls;
    }

    Security security() {
        return security;
    }

    ServerPersistence files() {
        return files;
    }

    FaultInjector faults() {
        return faults;
    }

    Housekeeping housekeeping() {
        return housekeeping;
    }

    EventsWhileBlocked eventsWhileBlocked() {
        return events;
    }
}
