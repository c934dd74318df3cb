package readis.persistence.rdb;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import readis.persistence.FunctionLibraries;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.storage.Database;
import readis.storage.Encodings;
import readis.storage.FrequencyCounter;
import readis.storage.Keyspace;
import readis.storage.Value;

/// Fills a keyspace from an RDB file, one entry a [step][#step()], so that whoever calls it can see to other things in
/// between.
///
/// Redis's name: `rdbLoadRioWithLoadingCtx`.
public final class RdbReader {

    /// What becomes of keys that are dead, of keys that are there already, and of a wrong checksum.
    ///
    /// @param keepsDead whether keys whose deadline is over are taken in all the same: the log that follows tells their end
    /// @param overwrites whether a key or a library that is there is exchanged; otherwise that is an error
    /// @param checks whether the checksum must be right
    public record Options(boolean keepsDead, boolean overwrites, boolean checks) {
    }

    private static final long MS_A_SECOND = 1000;

    private final RdbInput input;
    private final Keyspace keyspace;
    private final List<Database> databases;
    private final FunctionLibraries functions;
    private final Options options;
    private final ValueReader values;
    private final Map<Bytes, Bytes> auxiliaries = new LinkedHashMap<>();
    private final List<Request> ofNextKey = new ArrayList<>();
    private final Set<String> skippedModules = new TreeSet<>();
    private boolean isInDatabase;
    private Optional<RdbVersion> version = Optional.empty();
    private Database database;
    private long deadline = Value.NEVER;
    private long idleSeconds;
    private long frequency = FrequencyCounter.INITIAL;
    private long loaded;
    private long dead;
    private BiConsumer<Database, Bytes> expired = (_, _) -> { };
    private BiConsumer<Database, Bytes> stored = (_, _) -> { };
    private long empty;
    private boolean over;

    /// @param encodings by which values are made
    /// @param progress is told of the bytes that have come, each 64 kB, also in the middle of a value
    public RdbReader(InputStream source, Keyspace keyspace, Encodings encodings, FunctionLibraries functions,
            Options options, LongConsumer progress) {
        this(new RdbInput(source, progress), keyspace, keyspace.databases(), encodings, functions, options);
    }

    /// Fills databases of `keyspace` that clients do not see yet.
    public RdbReader(InputStream source, Keyspace keyspace, List<Database> spare, Encodings encodings,
            FunctionLibraries functions, Options options) {
        this(new RdbInput(source, _ -> { }), keyspace, spare, encodings, functions, options);
    }

    private RdbReader(RdbInput input, Keyspace keyspace, List<Database> databases, Encodings encodings,
            FunctionLibraries functions, Options options) {
        this.input = input;
        this.keyspace = keyspace;
        this.databases = databases;
        this.functions = functions;
        this.options = options;
        this.values = new ValueReader(keyspace, encodings);
        this.database = databases.getFirst();
    }

    /// From now on `listener` is told of each key that is left out because it has expired.
    public void tellExpired(BiConsumer<Database, Bytes> listener) {
        expired = listener;
    }

    /// From now on `listener` is told of each key that has been taken in.
    public void tellStored(BiConsumer<Database, Bytes> listener) {
        stored = listener;
    }

    /// How many bytes have been read.
    public long position() {
        return input.position();
    }

    /// How many keys have been taken in.
    public long loaded() {
        return loaded;
    }

    /// How many keys were dead.
    public long dead() {
        return dead;
    }

    /// How many keys held nothing, as older versions left some behind.
    public long empty() {
        return empty;
    }

    /// What the file has told about itself so far.
    public Map<Bytes, Bytes> auxiliaries() {
        return auxiliaries;
    }

    /// A log message for each C module whose auxiliary data, such as the definitions of search indexes, was skipped.
    public List<String> warnings() {
        return skippedModules.stream().map("Skipped auxiliary data of module %s, which Readis lacks"::formatted).toList();
    }

    /// What comes behind the file in the same stream, once it is [over][#step()].
    public InputStream rest() {
        return input.rest();
    }

    /// Reads the whole file.
    public void readAll() throws IOException {
        boolean more = true;
        while (more) {
            more = step();
        }
    }

    /// Reads the next entry, or whatever else comes next. False when there is nothing more.
    ///
    /// @throws CorruptRdbException when the file is broken, or not for this server
    /// @throws MissingBytesException when a part of the entry is still to come; then nothing has been read of it
    public boolean step() throws IOException {
        if (over) {
            return false;
        }
        if (!input.isComing()) {
            readNext();
            return !over;
        }
        input.mark();
        try {
            readNext();
        } catch (MissingBytesException early) {
            input.goBack();
            throw early;
        }
        return !over;
    }

    private void readNext() throws IOException {
        if (version.isEmpty()) {
            version = Optional.of(readVersion());
            return;
        }
        int code = input.readByte();
        Optional<RdbType> type = version.get().type(code);
        if (type.isPresent()) {
            entry(type.get());
        } else {
            mark(code);
        }
    }

    private RdbVersion readVersion() throws IOException {
        RdbVersion told = RdbVersion.read(input);
        if (!told.hasChecksum() || !options.checks()) {
            input.sumNoMore();
        }
        return told;
    }

    private void mark(int code) throws IOException {
        switch (code) {
            case Opcode.EXPIRES_S -> deadline = input.readLittleEndian(Integer.BYTES) * MS_A_SECOND;
            case Opcode.EXPIRES_MS -> deadline = Math.min(input.readLong(), Value.NEVER - 1);
            case Opcode.FREQUENCY -> frequency = input.readByte();
            case Opcode.IDLE -> idleSeconds = input.readLength();
            case Opcode.SELECT -> select(input.readLength());
            case Opcode.RESIZE -> database.expect(input.readLength(), input.readLength());
            case Opcode.SLOT_INFO -> skipLengths(3);
            case Opcode.AUXILIARY -> tell(input.readString(), input.readString());
            case Opcode.MODULE_AUXILIARY -> {
                skippedModules.add(ModuleData.name(input.readLength()));
                ModuleData.skip(input);
            }
            case Opcode.FUNCTION -> load(input.readString());
            case Opcode.END -> end();
            default -> throw version.orElseThrow().unknown(code, input);
        }
    }

    /// What the file says of itself, or a command of a module. Commands that stand before the first database are about no
    /// key.
    private void tell(Bytes name, Bytes value) throws IOException {
        if (!name.equals(ModuleCommand.FIELD)) {
            auxiliaries.put(name, value);
            return;
        }
        Request command = ModuleCommand.decode(value)
                .orElseThrow(() -> input.corrupt("the field 'module-command' holds no command"));
        if (isInDatabase) {
            ofNextKey.add(command);
        } else {
            functions.modules().run(database.index(), command);
        }
    }

    private void skipLengths(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            input.readLength();
        }
    }

    private void select(long index) throws IOException {
        if (index < 0 || index >= databases.size()) {
            throw input.corrupt("the file has more than " + databases.size() + " databases");
        }
        database = databases.get((int) index);
        isInDatabase = true;
    }

    private void load(Bytes source) throws IOException {
        try {
            functions.load(source, options.overwrites());
        } catch (IllegalArgumentException refused) {
            throw input.corrupt("a library of functions that cannot be loaded: " + refused.getMessage());
        }
    }

    private void end() throws IOException {
        if (!version.orElseThrow().hasChecksum()) {
            over = true;
            return;
        }
        long sum = input.sum();
        long told = input.readLong();
        over = true;
        if (options.checks() && told != 0 && told != sum) {
            throw new CorruptRdbException(
                    "Wrong RDB checksum expected: (%x) but got (%x): RDB CRC error".formatted(told, sum));
        }
    }

    private void entry(RdbType type) throws IOException {
        Bytes key = input.readString();
        Optional<? extends Value> value = value(key, type);
        if (value.isEmpty()) {
            empty++;
        } else if (!options.keepsDead() && deadline != Value.NEVER && keyspace.isDead(deadline)) {
            dead++;
            expired.accept(database, key);
        } else {
            store(key, keyspace.accessClock().own(value.get()));
        }
        ofNextKey.clear();
        deadline = Value.NEVER;
        idleSeconds = 0;
        frequency = FrequencyCounter.INITIAL;
    }

    private Optional<? extends Value> value(Bytes key, RdbType type) throws IOException {
        try {
            return values.read(type, input);
        } catch (CorruptRdbException unreadable) {
            throw unreadable.forKey(key, database.index());
        }
    }

    private void store(Bytes key, Value value) throws IOException {
        if (options.overwrites()) {
            database.remove(key);
        }
        if (!database.restore(key, value)) {
            throw input.corrupt("the key '" + key + "' is there twice in database " + database.index());
        }
        if (deadline != Value.NEVER) {
            database.setDeadline(key, deadline);
        }
        keyspace.accessClock().recallIdle(value, idleSeconds);
        keyspace.accessClock().recallFrequency(value, (int) frequency);
        loaded++;
        ofNextKey.forEach(command -> functions.modules().run(database.index(), command));
        stored.accept(database, key);
    }
}
