package readis.persistence.rdb;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import readis.persistence.FunctionLibraries;
import readis.persistence.ModuleState;
import readis.persistence.Sink;
import readis.persistence.SnapshotFormat;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.storage.AccessClock;
import readis.storage.Database;
import readis.storage.Keyspace;
import readis.storage.Value;

/// A snapshot as an RDB file.
///
/// The checksum goes along: what is in the sink when a method returns counts, what the caller takes out of it then does not
/// matter. The database is named whenever it is another one than that of the entry before, and its size where it is named
/// first.
///
/// Redis's names: `rdbSaveRio`, `rdbSaveKeyValuePair`.
public final class RdbFormat implements SnapshotFormat {

    private static final int NO_DATABASE = -1;
    /// What takes about 4 ms to compress. A longer value is written as it is, so that it can be written in parts.
    private static final int LONGEST_COMPRESSED = 1 << 20;

    private final Keyspace keyspace;
    private final FunctionLibraries functions;
    private final ModuleState modules;
    private final RdbFacts facts;
    private final boolean checks;
    private final int version;
    private final RdbOutput output;
    private final ValueWriter values;
    private final boolean[] named;
    private int selected = NO_DATABASE;
    private long sum;

    /// A file of `keyspace` as it is now.
    ///
    /// @throws UnsupportedOperationException when the version that is asked for cannot express what there is
    public RdbFormat(Keyspace keyspace, FunctionLibraries functions, RdbSettings settings, RdbFacts facts) {
        this.keyspace = keyspace;
        this.functions = functions;
        this.modules = functions.modules().forSnapshot();
        this.facts = facts;
        this.checks = settings.checks();
        this.version = versionFor(keyspace, settings.version());
        this.output = new RdbOutput(new Lzf(), settings.compresses() ? LONGEST_COMPRESSED : 0);
        this.values = new ValueWriter(version, output);
        this.named = new boolean[keyspace.databases().size()];
    }

    private static int versionFor(Keyspace keyspace, int wanted) {
        boolean mortal = keyspace.databases().stream().anyMatch(database -> !database.partDeadlines().isEmpty());
        return mortal ? ValueWriter.versionForMortal(wanted) : wanted;
    }

    @Override
    public void begin(Sink sink) {
        long from = sink.length();
        sink.write(Bytes.ofLatin1(String.format(Locale.ROOT, "REDIS%04d", version)));
        auxiliary(sink, "redis-ver", facts.redisVersion());
        auxiliary(sink, "redis-bits", "64");
        auxiliary(sink, "ctime", String.valueOf(facts.seconds()));
        auxiliary(sink, "used-mem", String.valueOf(facts.usedMemory()));
        facts.replication().ifPresent(position -> {
            auxiliary(sink, "repl-stream-db", String.valueOf(position.database()));
            auxiliary(sink, "repl-id", position.id());
            auxiliary(sink, "repl-offset", String.valueOf(position.offset()));
        });
        auxiliary(sink, "aof-base", facts.isLogBase() ? "1" : "0");
        for (Bytes source : functions.sources()) {
            sink.writeByte(Opcode.FUNCTION);
            output.string(sink, source);
        }
        modules(modules.saved(), sink);
        addUp(sink, from);
    }

    private void auxiliary(Sink sink, String name, String value) {
        auxiliary(sink, Bytes.of(name), Bytes.of(value));
    }

    private void auxiliary(Sink sink, Bytes name, Bytes value) {
        sink.writeByte(Opcode.AUXILIARY);
        output.string(sink, name);
        output.string(sink, value);
    }

    private void modules(List<Request> commands, Sink sink) {
        commands.forEach(command -> auxiliary(sink, ModuleCommand.FIELD, ModuleCommand.encode(command)));
    }

    private void addUp(Sink sink, long from) {
        if (checks) {
            sum = Crc64.update(sum, sink, from);
        }
    }

    @Override
    public Pieces entry(int database, Bytes key, Value value, long deadline, Sink sink) {
        prefix(database, ofModules(database, key), value, deadline, sink);
        return body(key, value, sink);
    }

    /// The access statistics come from `value` itself, because a copy has none.
    @Override
    public Captured capture(int database, Bytes key, Value value, long deadline) {
        List<Request> ofModules = ofModules(database, key);
        Value copy = value.copy();
        return sink -> {
            prefix(database, ofModules, value, deadline, sink);
            return body(key, copy, sink);
        };
    }

    private List<Request> ofModules(int database, Bytes key) {
        return modules.isEmpty() ? List.of() : modules.saved(database, key);
    }

    /// Writes the opcodes that precede a key.
    private void prefix(int database, List<Request> ofModules, Value value, long deadline, Sink sink) {
        long from = sink.length();
        if (database != selected) {
            select(database, sink);
        }
        modules(ofModules, sink);
        if (deadline != Value.NEVER) {
            sink.writeByte(Opcode.EXPIRES_MS);
            sink.writeLong(deadline);
        }
        use(value, sink);
        addUp(sink, from);
    }

    private Pieces body(Bytes key, Value value, Sink sink) {
        long from = sink.length();
        RdbType type = values.type(value);
        sink.writeByte(type.code());
        output.string(sink, key);
        Pieces rest = values.write(value, type, sink);
        addUp(sink, from);
        return rest.isOver() ? Pieces.NONE : new Summed(rest);
    }

    private void select(int database, Sink sink) {
        selected = database;
        sink.writeByte(Opcode.SELECT);
        RdbOutput.length(sink, database);
        if (!named[database]) {
            named[database] = true;
            Database all = keyspace.databases().get(database);
            sink.writeByte(Opcode.RESIZE);
            RdbOutput.length(sink, all.size());
            RdbOutput.length(sink, all.volatileSize());
        }
    }

    /// When or how often the key was used, if that decides who must go when the memory is full.
    private void use(Value value, Sink sink) {
        AccessClock clock = keyspace.accessClock();
        if (clock.isCounting()) {
            sink.writeByte(Opcode.FREQUENCY);
            sink.writeByte(clock.frequency(value));
        } else if (clock.watchesMoments()) {
            sink.writeByte(Opcode.IDLE);
            RdbOutput.length(sink, clock.idleSeconds(value));
        }
    }

    @Override
    public void end(Sink sink) {
        long from = sink.length();
        sink.writeByte(Opcode.END);
        addUp(sink, from);
        sink.writeLong(sum);
    }

    @Override
    public Optional<String> failure() {
        return modules.failure();
    }

    /// Pieces whose bytes count for the checksum.
    private final class Summed implements Pieces {

        private final Pieces pieces;

        Summed(Pieces pieces) {
            this.pieces = pieces;
        }

        @Override
        public boolean isOver() {
            return pieces.isOver();
        }

        @Override
        public void next(Sink sink) {
            long from = sink.length();
            pieces.next(sink);
            addUp(sink, from);
        }
    }
}
