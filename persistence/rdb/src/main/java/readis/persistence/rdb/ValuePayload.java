package readis.persistence.rdb;

import java.io.IOException;
import java.util.Optional;
import readis.persistence.Sink;
import readis.protocol.Bytes;
import readis.storage.Encodings;
import readis.storage.Keyspace;
import readis.storage.Value;

/// What DUMP answers and RESTORE takes: one value, as it stands in a file behind its key, in the frame of a [DumpPayload].
///
/// Owned by the command thread.
public final class ValuePayload {

    private final RdbSettings settings;
    private final ValueReader values;
    private final Lzf lzf = new Lzf();

    /// @param encodings by which values are made that come
    public ValuePayload(Keyspace keyspace, Encodings encodings, RdbSettings settings) {
        this.settings = settings;
        this.values = new ValueReader(keyspace, encodings);
    }

    /// The payload of `value`.
    ///
    /// @throws UnsupportedOperationException when the version that is asked for cannot express it
    public Bytes of(Value value) {
        int version = ValueWriter.versionFor(value, settings.version());
        return DumpPayload.seal(version, content(value, version));
    }

    /// How many bytes `value` takes in a file, its type not counted.
    ///
    /// @throws UnsupportedOperationException when the version that is asked for cannot express it
    public int length(Value value) {
        return content(value, ValueWriter.versionFor(value, settings.version())).size() - 1;
    }

    private Sink content(Value value, int version) {
        ValueWriter writer = new ValueWriter(version, new RdbOutput(lzf, settings.compresses() ? Integer.MAX_VALUE : 0));
        Sink sink = new Sink();
        RdbType type = writer.type(value);
        sink.writeByte(type.code());
        writer.write(value, type, sink).finish(sink);
        return sink;
    }

    /// The value in `payload`; empty when its checksum is wrong, or its version one that nobody knows yet.
    ///
    /// @throws CorruptRdbException when all that is right, and the content is broken
    public Optional<Value> read(Bytes payload) throws IOException {
        Optional<RdbInput> content = DumpPayload.open(payload);
        return content.isPresent() ? Optional.of(read(content.get(), DumpPayload.version(payload))) : Optional.empty();
    }

    private Value read(RdbInput content, RdbVersion version) throws IOException {
        int code = content.readByte();
        RdbType type = version.type(code).orElseThrow(() -> version.unknown(code, content));
        if (!version.isNewer() && (type == RdbType.MODULE || type == RdbType.MODULE_1)) {
            // Redis 7.2 calls the value of a missing module a bad format.
            throw content.corrupt("a value of the module " + ModuleData.name(content.readLength()));
        }
        return values.read(type, content).orElseThrow(() -> content.corrupt("a value without elements"));
    }
}
