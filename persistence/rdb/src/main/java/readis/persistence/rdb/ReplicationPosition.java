package readis.persistence.rdb;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import readis.protocol.Bytes;
import readis.protocol.Integers;

/// Where in a replication history a data set stands: a server that starts from the file can go on from there.
///
/// @param id of the history: 40 hexadecimal digits (`repl-id`)
/// @param offset how many bytes of the replication stream it has (`repl-offset`)
/// @param database the one that the stream has selected (`repl-stream-db`)
public record ReplicationPosition(String id, long offset, int database) {

    private static final int DIGITS = 40;

    /// What a file has told about itself, if it has told this.
    public static Optional<ReplicationPosition> of(Map<Bytes, Bytes> auxiliaries) {
        String id = auxiliaries.getOrDefault(Bytes.of("repl-id"), Bytes.EMPTY).toLatin1();
        OptionalLong offset = number(auxiliaries, "repl-offset");
        OptionalLong database = number(auxiliaries, "repl-stream-db");
        if (id.length() != DIGITS || offset.isEmpty() || database.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new ReplicationPosition(id, offset.getAsLong(), (int) database.getAsLong()));
    }

    private static OptionalLong number(Map<Bytes, Bytes> auxiliaries, String name) {
        return Integers.parse(auxiliaries.getOrDefault(Bytes.of(name), Bytes.EMPTY));
    }
}
