package readis.persistence.rdb;

import java.util.Optional;
import readis.persistence.Sink;
import readis.protocol.Bytes;

/// The frame of a payload that is no file: what DUMP and FUNCTION DUMP answer and RESTORE takes.
///
///     | content ... | version: 2, the low byte first | checksum of all before: 8 |
///
/// Redis's names: `createDumpPayload`, `verifyDumpPayload`.
public final class DumpPayload {

    private static final int FOOTER = Short.BYTES + Long.BYTES;
    /// Redis 8 writes zero instead of a checksum when it migrates a slot. Redis 7.2, whose version is 11, rejects that.
    private static final int FIRST_WITH_OPTIONAL_CHECKSUM = 12;

    private DumpPayload() {
    }

    /// Puts version and checksum behind what is in `sink`, and takes all of it.
    static Bytes seal(int version, Sink sink) {
        sink.writeByte(version);
        sink.writeByte(version >> Byte.SIZE);
        sink.writeLong(Crc64.update(0, sink, 0));
        return sink.bytes();
    }

    /// The version of a payload that is long enough to have one.
    static RdbVersion version(Bytes payload) {
        return new RdbVersion((int) new Block(payload).littleEndian(payload.length() - FOOTER, Short.BYTES));
    }

    /// The content of `payload`; empty when it is of a version that nobody knows yet, or its checksum is wrong.
    static Optional<RdbInput> open(Bytes payload) {
        int content = payload.length() - FOOTER;
        if (content < 0) {
            return Optional.empty();
        }
        Block block = new Block(payload);
        int summed = content + Short.BYTES;
        RdbVersion version = version(payload);
        long checksum = block.littleEndian(summed, Long.BYTES);
        boolean isOmitted = checksum == 0 && version.number() >= FIRST_WITH_OPTIONAL_CHECKSUM;
        boolean right = (!version.isNewer() || version.isSupported())
                && (isOmitted || checksum == Crc64.update(0, payload.lend(), 0, summed));
        return right ? Optional.of(new RdbInput(payload, content)) : Optional.empty();
    }
}
