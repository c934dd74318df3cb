package readis.server.persistence;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import readis.persistence.Background;
import readis.persistence.Disk;
import readis.persistence.FunctionLibraries;
import readis.persistence.Loading;
import readis.persistence.Notices;
import readis.persistence.Persistence;
import readis.persistence.UnrecoverableException;
import readis.persistence.aof.AofRoom;
import readis.persistence.aof.AppendOnlyLog;
import readis.persistence.aof.ReplayDoor;
import readis.persistence.snapshot.ForklessSnapshots;
import readis.persistence.snapshot.SaveRoom;
import readis.persistence.snapshot.Saves;
import readis.protocol.Reply;
import readis.protocol.command.Command;
import readis.protocol.command.Directive;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Subsystem;
import readis.server.process.Log;
import readis.server.process.LoopClock;
import readis.storage.Keyspace;
import readis.storage.KeyspaceEvent;
import readis.storage.KeyspaceListener;
import readis.storage.Value;
import readis.transactions.Transactions;

/// Combines AOF and RDB persistence, which share the directory `dir`, the RDB format and the forkless snapshots.
///
/// Owned by the command thread.
public final class ServerPersistence implements Subsystem, KeyspaceListener {

    private static final Log LOG = Log.of(ServerPersistence.class);

    /// Forwards the subsystems' messages to the server's log.
    public static final Notices NOTICES = new Notices() {
        @Override
        public void verbose(String text) {
            LOG.verbose("{}", text);
        }

        @Override
        public void notice(String text) {
            LOG.notice("{}", text);
        }

        @Override
        public void warning(String text) {
            LOG.warning("{}", text);
        }
    };

    private final Persistence persistence;
    private final Loading loading;
    private final ForklessSnapshots snapshots;
    private final AofRoom aof;
    private final SaveRoom saving;
    private final DatasetLoader loader;
    private final ReplicationFiles replicationFiles;
    private final DataDirectory directory;
    private final OrderStore orderStore;
    private final FileOrder order;
    private final SnapshotClaim snapshotClaim;
    private final StartChecks checks;
    private IntSupplier port = () -> 0;
    private Runnable beforeFlush = () -> { };

    /// @param replay replays the commands of an AOF
    /// @param offset the replication offset, by which WAITAOF measures what the AOF has made durable
    public ServerPersistence(DataDirectory directory, Background worker, Keyspace keyspace, Persistence formats,
            LoopClock clock, Loading loading, ReplayDoor replay, LongSupplier offset) {
        this.directory = directory;
        this.loading = loading;
        persistence = formats;
        Disk disk = directory.disk();
        FunctionLibraries functions = formats.functions();
        snapshots = new ForklessSnapshots(keyspace, disk, worker, clock::nanoTime);
        loader = new DatasetLoader(disk, keyspace, functions, clock, loading, persistence, NOTICES);
        aof = new AofRoom(new AppendOnlyLog.Surroundings(keyspace.effects(), disk, this::path, clock, worker, NOTICES,
                snapshots, () -> persistence.snapshot(true), loader::aofBaseReader, functions, loading, replay), offset);
        saving = new SaveRoom(new Saves.Surroundings(keyspace.effects(), disk, this::path, clock, NOTICES, snapshots,
                () -> persistence.snapshot(false)));
        orderStore = new OrderStore(disk, aof.log(), saving.saves(), NOTICES);
        order = new FileOrder(orderStore, keyspace.effects(), aof.log(), saving.saves());
        OtherServers others = new OtherServers(orderStore, aof.log());
        snapshotClaim = new SnapshotClaim(disk, saving.saves(), () -> port.getAsInt(), order, others, NOTICES);
        checks = new StartChecks(disk, saving.saves(), aof.log(), snapshotClaim, order, others, () -> port.getAsInt(),
                clock);
        replicationFiles = new ReplicationFiles(disk, worker, persistence, keyspace.effects(), saving.saves(), aof.log(),
                snapshots, loader, snapshotClaim, order::dataReplaced);
    }

    public DataDirectory directory() {
        return directory;
    }

    /// The folder `dir`.
    public Path path() {
        return directory.path();
    }

    /// Sets the source of the server's port, which names its snapshot if another server uses `dbfilename`.
    public void nameFilesAfter(IntSupplier listeningPort) {
        port = listeningPort;
    }

    /// Begins to read the files.
    ///
    /// @param isReplica whether this server begins as one
    /// @param whenLoaded is called when all has been read
    /// @throws UnrecoverableException if the files cannot be read, or if running on them would lose data
    public void start(boolean isReplica, Runnable whenLoaded) {
        directory.makeAbsolute();
        checks.beforeLoading(isReplica);
        saving.saves().beforeSave(snapshotClaim::beforeSave);
        saving.saves().onReconfigured(snapshotClaim::update);
        directory.setting().onChange(_ -> snapshotClaim.update());
        loader.start(aof.log(), saving.saves(), isReplica, () -> {
            if (!isReplica) {
                persistence.functions().modules().skippedCommand().ifPresent(checks::refuseToDropModuleData);
            }
            saving.saves().isSaved();
            aof.log().open();
            checks.afterLoading();
            order.begin(isReplica, snapshotClaim::avoidOthers);
            whenLoaded.run();
        });
    }

    /// See [StartChecks#optionsForOwnFiles].
    public String optionsForOwnFiles(int serverPort) {
        return checks.optionsForOwnFiles(serverPort);
    }

    /// The formats of the files, and their settings.
    public Persistence formats() {
        return persistence;
    }

    /// Whether the data set that clients see is still being loaded.
    public boolean isIncomplete() {
        return loader.isLoading() && !loading.isAsync();
    }

    /// The error for changing a setting that loading depends on; empty if nothing is being loaded.
    public Optional<Reply.Error> refusalWhileLoading() {
        return loading.refusal();
    }

    public DatasetLoader loader() {
        return loader;
    }

    /// Creates the gate that rejects writes while saving or the AOF fails.
    public WriteErrorGate newWriteErrorGate(Transactions transactions) {
        return new WriteErrorGate(saving.saves(), aof.log(), replicationFiles.effects(), transactions);
    }

    public ReplicationFiles replicationFiles() {
        return replicationFiles;
    }

    /// Replaces the data set with the AOF's contents (DEBUG LOADAOF). Returns true on success.
    public boolean reloadAof() {
        return aof.log().reload();
    }

    /// Reads the last snapshot into memory (DEBUG RELOAD); see [DatasetLoader#reload].
    public boolean reload(boolean flushes, boolean merges) {
        orderStore.noteSnapshot();
        return loader.reload(saving.saves(), flushes, merges);
    }

    /// Cancels any background save and saves synchronously. Returns true on success.
    public boolean save() {
        saving.saves().cancel();
        return saving.saves().saveNow();
    }

    /// Whether a plain SHUTDOWN saves.
    public boolean savesAtShutdown() {
        return saving.saves().hasPoints() && !loader.isLoading();
    }

    /// Whether the AOF was just enabled and its first base is still being written.
    public boolean isWritingFirstAof() {
        return aof.log().isWritingFirst();
    }

    /// How many bytes `value` takes in a file.
    public int savedLength(Value value) {
        return persistence.savedLength(value);
    }

    /// How many bytes of the AOF still have to be written.
    public int unwrittenBytes() {
        return aof.log().unwrittenBytes();
    }

    /// Whether loading or a snapshot should continue without waiting for sockets.
    public boolean hasWork() {
        return loader.hasWork() || snapshots.hasWork();
    }

    /// Whether [#beforeSleep] can continue a snapshot now.
    public boolean hasSnapshotWork() {
        return snapshots.hasWork();
    }

    /// Writes the next slice of a snapshot.
    @Override
    public void beforeSleep() {
        snapshots.slice();
    }

    /// Writes the AOF, as safely as `appendfsync` asks. To be called before any reply is sent.
    public void flush() {
        if (unwrittenBytes() > 0) {
            beforeFlush.run();
        }
        aof.log().flush();
    }

    /// Runs `action` before each write to the AOF (DEBUG AOF-FLUSH-SLEEP).
    public void beforeFlush(Runnable action) {
        beforeFlush = action;
    }

    /// Whether every write of the AOF waits for the disk.
    public boolean syncsAlways() {
        return aof.log().syncsAlways();
    }

    /// Writes the completed commands to the AOF before an out-of-memory exit.
    public void flushAtOnce() {
        aof.log().flushAtOnce();
    }

    /// Flushes and closes the AOF at shutdown.
    public void close() {
        if (saving.saves().isRunning()) {
            NOTICES.notice("Background saving canceled: the server is shutting down");
        }
        snapshots.cancel();
        aof.log().close();
        release();
    }

    /// Lets another server write the files.
    public void release() {
        snapshotClaim.release();
        aof.log().release();
    }

    @Override
    public void on(KeyspaceEvent event) {
        // only a flush of everything is of interest
    }

    @Override
    public boolean listens() {
        return false;
    }

    @Override
    public void onFlushAll() {
        if (!loading.isOn()) {
            saving.saves().flushed();
        }
    }

    @Override
    public List<Command> commands() {
        return Stream.of(saving, aof).map(Subsystem::commands).flatMap(List::stream).toList();
    }

    @Override
    public List<Directive<?>> directives() {
        List<Directive<?>> all = new ArrayList<>(saving.directives());
        all.addAll(aof.directives());
        all.add(directory.setting());
        all.add(snapshots.slowness());
        all.add(loader.slowness());
        all.add(Directive.integer("loading-process-events-interval-bytes", 2 << 20, 1024, Integer.MAX_VALUE).hidden()
                .withoutEffect("the first 2 MB are read at once; then clients are served every few milliseconds"));
        return all;
    }

    @Override
    public void tick() {
        aof.tick();
        if (!loader.isLoading()) {
            saving.tick();
        }
    }

    @Override
    public void resetFigures() {
        saving.resetFigures();
        aof.resetFigures();
    }

    @Override
    public void report(InfoPage page) {
        if (!page.wants("Persistence") && !page.wants("Memory")) {
            return;
        }
        loading.report(page);
        snapshots.report(page);
        saving.report(page);
        loader.report(page);
        aof.report(page);
        loading.reportProgress(page);
    }
}
