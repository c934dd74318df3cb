package readis.persistence.rdb;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import readis.protocol.Bytes;
import readis.protocol.Integers;

/// A data set's position in a replication history, which allows a partial resync after a restart.
///
/// @param id of the history: 40 hexadecimal digits (`repl-id`)
/// @param offset how many bytes of the replication stream it has (`repl-offset`)
/// @param database the one that the stream has selected (`repl-stream-db`)
public record ReplicationPosition(String id, long offset, int database) {

    private static final int DIGITS = 40;

    /// Whether a stream can continue from `offset` without overflowing.
    public static boolean isValidOffset(long offset) {
        return offset >= 0 && offset <= Long.MAX_VALUE / 2;
    }

    /// The position in an RDB file's auxiliary fields, if they hold a valid one.
    public static Optional<ReplicationPosition> of(Map<Bytes, Bytes> auxiliaries) {
        String id = auxiliaries.getOrDefault(Bytes.of("repl-id"), Bytes.EMPTY).toLatin1();
        OptionalLong offset = number(auxiliaries, "repl-offset");
        long database = number(auxiliaries, "repl-stream-db").orElse(-1);
        if (id.length() != DIGITS || !isValidOffset(offset.orElse(-1)) || database < 0 || database > Integer.MAX_VALUE) {
            return Optional.empty();
        }
        return Optional.of(new ReplicationPosition(id, offset.getAsLong(), (int) database));
    }

    private static OptionalLong number(Map<Bytes, Bytes> auxiliaries, String name) {
        return Integers.parse(auxiliaries.getOrDefault(Bytes.of(name), Bytes.EMPTY));
    }
}
