package readis.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static readis.server.execution.CommandGate.gate;
import static readis.server.execution.CommandOrigin.AOF;
import static readis.server.execution.CommandOrigin.CLIENT;
import static readis.server.execution.CommandOrigin.SCRIPT;
import static readis.server.execution.CommandOrigin.UNBLOCKED;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import readis.persistence.CrashPointDisk;
import readis.persistence.Loading;
import readis.persistence.LosingDisk;
import readis.persistence.ModuleState;
import readis.persistence.Persistence;
import readis.persistence.QueuedBackground;
import readis.persistence.rdb.RdbSettings;
import readis.persistence.rdb.ReplicationPosition;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Directive;
import readis.scripting.ScriptLog;
import readis.scripting.Scripting;
import readis.server.client.TestClient;
import readis.server.execution.TestServer;
import readis.storage.Database;
import readis.storage.strings.StringValue;

/// A [TestServer] with [ServerPersistence] on an in-memory disk, wired as in `Server`.
public class PersistentServer extends TestServer {

    public static final Path RDB = LosingDisk.root().resolve("dump.rdb");

    public final LosingDisk machine;
    public final CrashPointDisk disk;
    public final QueuedBackground background = new QueuedBackground();
    public final Loading loading = new Loading(clock);
    public final Directive<String> errorBehavior = Directive.text("propagation-error-behavior", "ignore");
    public final PropagationErrors errors = new PropagationErrors(errorBehavior, statistics);
    private final RdbSettings rdbSettings = new RdbSettings();
    public final Scripting scripting = new Scripting("7.2.4", keyspace, this::table, runner(SCRIPT), clock::nanoTime,
            () -> false, () -> false, mock(ScriptLog.class), new LibraryPayloads(rdbSettings));
    /// The state of a module, as the commands that create it.
    public final List<Request> moduleState = new ArrayList<>();
    public final ServerPersistence files;
    public final WriteErrorGate writeErrors;

    /// While it is set, [#round] leaves background work pending.
    public boolean isDiskSlow;
    /// What replication would report.
    protected Supplier<Optional<ReplicationPosition>> position = Optional::empty;
    protected LongSupplier offset = () -> 0;

    public PersistentServer(LosingDisk machine) {
        this.machine = machine;
        disk = new CrashPointDisk(machine);
        wrapExpiry(loading::sparing);
        Persistence formats = new Persistence("7.2.4", keyspace, storage.encodings(), clock,
                new ServerFunctionLibraries(scripting, new TestModule()), rdbSettings, () -> position.get());
        files = new ServerPersistence(new DataDirectory(disk), background, keyspace, formats, clock, loading,
                new AofReplay(this::table, runner(AOF), errors), () -> offset.getAsLong());
        writeErrors = files.newWriteErrorGate(transactions);
        add(scripting, formats, files);
        add(gate("disk", writeErrors::check, CLIENT, UNBLOCKED));
        add(gate("disk", writeErrors::checkScript, SCRIPT));
        add(gate("loading", loading::check, CLIENT));
        set("dir", LosingDisk.root().toString());
    }

    /// A server that has loaded the files of `machine`.
    ///
    /// @param settings such as `appendonly yes`
    public static PersistentServer on(LosingDisk machine, String... settings) {
        PersistentServer server = new PersistentServer(machine);
        server.configure(settings);
        server.files.start(false, () -> { });
        server.round();
        return server;
    }

    /// Applies settings such as `appendfsync always`.
    public final void configure(String... lines) {
        for (String line : lines) {
            String[] parts = line.split(" ", 2);
            set(parts[0], parts.length == 1 ? "" : parts[1]);
        }
    }

    /// The end of a round of the event loop, in the order of `ServerLoop`.
    public void round() {
        if (!isDiskSlow) {
            background.runAll();
        }
        files.loader().goOn();
        resumeClients();
        if (!files.isIncomplete()) {
            beforeSleep();
        }
        files.flush();
    }

    /// Runs rounds for `millis` ms, with a tick every 100 ms.
    public void runFor(long millis) {
        for (long passed = 0; passed < millis; passed += 100) {
            advance(100);
            tick();
            round();
        }
    }

    /// Sends the requests of a new client, each in a round of its own, and returns the last reply.
    public String run(String... lines) {
        TestClient client = connect();
        String reply = "";
        for (String line : lines) {
            reply = client.ask(line);
            round();
        }
        client.close();
        return reply;
    }

    /// Loads a library with one function, both called `name`.
    public void loadFunction(String name) {
        String source = "#!lua name=%s\nredis.register_function('%s', function() return 1 end)".formatted(name, name);
        assertThat(connect().send(Request.of("FUNCTION", "LOAD", source))).isEqualTo(Reply.bulk(name));
    }

    /// All keys as `database:key`, including expired ones. Their values must be strings.
    public Map<String, String> data() {
        Map<String, String> data = new TreeMap<>();
        for (Database database : keyspace.databases()) {
            long cursor = 0;
            do {
                cursor = database.contents().scan(cursor,
                        (key, value) -> data.put(database.index() + ":" + key, ((StringValue) value).bytes().toString()));
            } while (cursor != 0);
        }
        return data;
    }

    /// Makes every disk call fail from now on.
    public void fillDisk() {
        disk.inject(new CrashPointDisk.Fault(0, Integer.MAX_VALUE));
    }

    private final class TestModule implements ModuleState {

        @Override
        public List<Request> saved() {
            return moduleState;
        }

        @Override
        public void run(int database, Request command) {
            moduleState.add(command);
        }

        @Override
        public void clear() {
            moduleState.clear();
        }
    }
}
