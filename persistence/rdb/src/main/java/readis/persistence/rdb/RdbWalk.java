package readis.persistence.rdb;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.function.Consumer;
import readis.protocol.Bytes;

/// A walk through a file for people: which bytes say what (law PER-9). It fills no keyspace.
///
/// What is in a single array, such as a listpack, is one part; so is each element that stands by itself.
public final class RdbWalk {

    /// Some bytes that belong together.
    ///
    /// @param from the offset of the first byte
    /// @param to the offset behind the last
    /// @param depth 0 for what is about the file, 1 for what is about an entry, 2 for what is in a value
    /// @param meaning for people
    public record Part(long from, long to, int depth, String meaning) {
    }

    private static final int ABOUT_FILE = 0;
    private static final int ABOUT_ENTRY = 1;

    private final RdbInput input;
    private final Consumer<Part> reader;
    private final ValueWalk values;
    private long from;
    private long database;
    private boolean over;

    /// @param reader is shown the parts in their order
    public RdbWalk(InputStream file, Consumer<Part> reader) {
        this.input = new RdbInput(file, _ -> { });
        this.reader = reader;
        this.values = new ValueWalk(input, this::part);
    }

    /// Shows all parts.
    ///
    /// @throws CorruptRdbException when the file is broken; what came before has been shown
    public void walk() throws IOException {
        RdbVersion version = RdbVersion.read(input);
        from = version.magic().length();
        reader.accept(new Part(0, from, ABOUT_FILE, "magic"));
        part(ABOUT_FILE, "version " + version.number());
        while (!over) {
            int code = input.readByte();
            if (version.type(code).isPresent()) {
                entry(version.type(code).get());
            } else {
                mark(code, version);
            }
        }
    }

    private void part(int depth, String meaning) {
        reader.accept(new Part(from, input.position(), depth, meaning));
        from = input.position();
    }

    private void entry(RdbType type) throws IOException {
        part(ABOUT_ENTRY, type.meaning());
        Bytes key = input.readString();
        part(ABOUT_ENTRY, "key " + ValueWalk.shown(key));
        try {
            values.walk(type);
        } catch (CorruptRdbException unreadable) {
            throw unreadable.forKey(key, database);
        }
    }

    private void mark(int code, RdbVersion version) throws IOException {
        switch (code) {
            case Opcode.EXPIRES_S -> part(ABOUT_ENTRY, "expires at " + moment(input.readLittleEndian(Integer.BYTES) * 1000));
            case Opcode.EXPIRES_MS -> part(ABOUT_ENTRY, "expires at " + moment(input.readLong()));
            case Opcode.FREQUENCY -> part(ABOUT_ENTRY, "LFU counter: " + input.readByte());
            case Opcode.IDLE -> part(ABOUT_ENTRY, "idle for " + number() + " s");
            case Opcode.SELECT -> {
                database = input.readLength();
                part(ABOUT_FILE, "database " + Long.toUnsignedString(database));
            }
            case Opcode.RESIZE -> part(ABOUT_FILE, "keys: " + number() + ", with a TTL: " + number());
            case Opcode.SLOT_INFO -> part(ABOUT_FILE, "slot " + number() + ", keys: " + number() + ", with a TTL: "
                    + number());
            case Opcode.AUXILIARY -> part(ABOUT_FILE, "metadata: " + ValueWalk.shown(input.readString()) + " is "
                    + ValueWalk.shown(input.readString()));
            case Opcode.MODULE_AUXILIARY -> {
                String module = ModuleData.name(input.readLength());
                ModuleData.skip(input);
                part(ABOUT_FILE, "auxiliary data of module " + module);
            }
            case Opcode.FUNCTION -> part(ABOUT_FILE, "function library " + ValueWalk.shown(input.readString()));
            case Opcode.END -> end(version);
            default -> throw version.unknown(code, input);
        }
    }

    private String number() throws IOException {
        return Long.toUnsignedString(input.readLength());
    }

    static String moment(long milliseconds) {
        return Math.abs(milliseconds) > 1L << 53 ? milliseconds + " ms" : Instant.ofEpochMilli(milliseconds).toString();
    }

    private void end(RdbVersion version) throws IOException {
        over = true;
        part(ABOUT_FILE, "end of file");
        if (version.hasChecksum()) {
            long sum = input.sum();
            long told = input.readLong();
            part(ABOUT_FILE, told == 0 ? "no checksum" : told == sum ? "checksum, valid"
                    : "checksum, invalid: expected %016x".formatted(Long.reverseBytes(sum)));
        }
        Bytes rest = Bytes.EMPTY;
        while (!input.isAtEnd()) {
            rest = Bytes.of(input.readByte());
        }
        if (!rest.isEmpty()) {
            part(ABOUT_FILE, "trailing bytes");
        }
    }
}
