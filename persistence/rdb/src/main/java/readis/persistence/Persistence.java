package readis.persistence;

import java.io.InputStream;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import readis.persistence.rdb.RdbFacts;
import readis.persistence.rdb.RdbFormat;
import readis.persistence.rdb.RdbReader;
import readis.persistence.rdb.RdbSettings;
import readis.persistence.rdb.ReplicationPosition;
import readis.persistence.rdb.ValuePayload;
import readis.protocol.Bytes;
import readis.protocol.command.Command;
import readis.protocol.command.Directive;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Subsystem;
import readis.storage.Database;
import readis.storage.Encodings;
import readis.storage.Keyspace;
import readis.storage.Value;

/// The room of files: how memory survives a crash (Redis: `rdb.c`, `aof.c`).
///
/// Owned by the command thread.
public final class Persistence implements Subsystem {

    private static final long MS_A_SECOND = 1000;

    private final String version;
    private final Keyspace keyspace;
    private final Encodings encodings;
    private final InstantSource clock;
    private final FunctionLibraries functions;
    private final RdbSettings rdb;
    private final ValuePayload payloads;
    private final DumpCommands dumps;
    private final Supplier<Optional<ReplicationPosition>> replication;

    /// Files of `keyspace`.
    ///
    /// @param version the version of Redis that files tell
    /// @param encodings by which values are made that come from files
    /// @param clock by which keys die that come with a time to live
    public Persistence(String version, Keyspace keyspace, Encodings encodings, InstantSource clock,
            FunctionLibraries functions) {
        this(version, keyspace, encodings, clock, functions, new RdbSettings(), Optional::empty);
    }

    /// The same for a server that replicates.
    ///
    /// @param replication the replication ID and offset to store in a snapshot, if there are any
    public Persistence(String version, Keyspace keyspace, Encodings encodings, InstantSource clock,
            FunctionLibraries functions, RdbSettings rdb, Supplier<Optional<ReplicationPosition>> replication) {
        this.rdb = rdb;
        this.replication = replication;
        this.version = version;
        this.keyspace = keyspace;
        this.encodings = encodings;
        this.clock = clock;
        this.functions = functions;
        payloads = new ValuePayload(keyspace, encodings, rdb);
        dumps = new DumpCommands(keyspace, payloads, clock, rdb);
    }

    @Override
    public List<Command> commands() {
        return dumps.rows();
    }

    @Override
    public void report(InfoPage page) {
        page.add("Stats", "dump_payload_sanitizations", dumps.checked());
    }

    @Override
    public void resetFigures() {
        dumps.resetFigures();
    }

    @Override
    public List<Directive<?>> directives() {
        return rdb.directives();
    }

    /// The settings of the format, for those who make payloads of their own.
    public RdbSettings rdbSettings() {
        return rdb;
    }

    /// The function libraries that files contain besides the keys.
    public FunctionLibraries functions() {
        return functions;
    }

    /// A snapshot of the keyspace as it is now, which somebody else writes.
    ///
    /// @param isLogBase whether a log follows it
    /// @throws UnsupportedOperationException when `rdb-save-version` asks for a version that cannot express what there is
    public RdbFormat snapshot(boolean isLogBase) {
        return snapshot(isLogBase, functions);
    }

    /// The same with other functions than there are: a client may want none.
    public RdbFormat snapshot(boolean isLogBase, FunctionLibraries contained) {
        return new RdbFormat(keyspace, contained, rdb, new RdbFacts(version, clock.millis() / MS_A_SECOND,
                keyspace.weight(), isLogBase, isLogBase ? Optional.empty() : replication.get()));
    }

    /// Reads an RDB with which a log begins: the dead come in as well, since the log tells their end.
    public RdbReader logBaseReader(InputStream source) {
        return reader(source, new RdbReader.Options(true, false, rdb.checks()));
    }

    /// Reads an RDB into the keyspace.
    public RdbReader reader(InputStream source, RdbReader.Options options) {
        return new RdbReader(source, keyspace, encodings, functions, options, _ -> { });
    }

    /// Reads an RDB into databases that clients do not see yet.
    ///
    /// @param libraries gets the functions
    public RdbReader reader(InputStream source, RdbReader.Options options, List<Database> spare,
            FunctionLibraries libraries) {
        return new RdbReader(source, keyspace, spare, encodings, libraries, options);
    }

    /// How many bytes `value` takes in a file, its type not counted.
    ///
    /// @throws UnsupportedOperationException when the version that is asked for cannot express it
    public int savedLength(Value value) {
        return payloads.length(value);
    }

    /// What DUMP tells of `value`.
    ///
    /// @throws UnsupportedOperationException when the version that is asked for cannot express it
    public Bytes payload(Value value) {
        return payloads.of(value);
    }

    /// How values are made that come from files.
    public Encodings encodings() {
        return encodings;
    }
}
