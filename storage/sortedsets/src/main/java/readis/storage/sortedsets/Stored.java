package readis.storage.sortedsets;

import java.util.ArrayList;
import java.util.List;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.command.Session;
import readis.storage.Database;
import readis.storage.Keyspace;
import readis.storage.KeyspaceEvent.Kind;

/// What becomes of a set that a command has made for a key: of ZUNIONSTORE, GEOSEARCHSTORE and their kin.
public final class Stored {

    private Stored() {
    }

    /// Puts `set` under `key`, whatever was there before, and says so by `event`. An empty set is none: the key goes.
    public static void under(Bytes key, Keyspace keyspace, Session session, SortedSet set, String event) {
        under(key, keyspace, session, set, event, 1);
    }

    /// The same, where what is put there counts as `changes` changes.
    public static void under(Bytes key, Keyspace keyspace, Session session, SortedSet set, String event, int changes) {
        Database database = keyspace.of(session);
        if (set.size() > 0) {
            keyspace.store(session, key, set);
            database.changed(Kind.SORTED_SET, event, key, changes);
        } else if (database.erase(key)) {
            database.changed(Kind.GENERIC, "del", key);
        }
    }

    /// The ZADD that gives `key` the members and exact scores of `set`, which must not be empty.
    public static Request asZadd(Bytes key, SortedSet set) {
        List<Bytes> words = new ArrayList<>(List.of(Bytes.of("ZADD"), key));
        set.forEach(set.ranks(), false, (member, score) -> words.addAll(List.of(Bytes.of(Double.toString(score)), member)));
        return Request.of(words);
    }
}
