package readis.expiration;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import readis.protocol.Bytes;
import readis.storage.Database;
import readis.storage.Keyspace;

/// Deletes all expired keys at once, earliest first. It visits every key with a TTL, so it is for tests that advance the
/// clock. A production server uses [ActiveExpiry].
///
/// Owned by the command thread.
final class FullExpiry {

    private final Keyspace keyspace;
    private final FieldSearch fields;

    private record Expired(long deadline, Bytes key) {
    }

    FullExpiry(Keyspace keyspace) {
        this.keyspace = keyspace;
        fields = new FieldSearch(keyspace, () -> 0);
    }

    /// Deletes nothing where expired keys [may not be deleted][Keyspace#mayBury].
    void run() {
        if (keyspace.mayBury()) {
            for (Database database : keyspace.databases()) {
                fields.sweep(database, Long.MAX_VALUE);
                expired(database).forEach(found -> database.expire(found.key()));
            }
        }
    }

    private List<Expired> expired(Database database) {
        List<Expired> found = new ArrayList<>();
        long cursor = 0;
        do {
            cursor = database.scanDeadlines(cursor, (key, deadline) -> {
                if (keyspace.isDead(deadline)) {
                    found.add(new Expired(deadline, key));
                }
            });
        } while (cursor != 0);
        found.sort(Comparator.comparingLong(Expired::deadline));
        return found;
    }
}
