package readis.server.debug;

import readis.protocol.Bytes;
import readis.storage.Database;
import readis.storage.Fingerprint;
import readis.storage.Keyspace;
import readis.storage.Value;

/// A digest of all keys and values, equal on servers with equal data (Redis: `computeDatasetDigest`).
public final class DebugDigest {

    private static final Bytes TTL_MARKER = Bytes.of("!!expire!!");

    private DebugDigest() {
    }

    /// The digest of all databases.
    public static Fingerprint of(Keyspace keyspace) {
        Fingerprint all = new Fingerprint();
        for (Database database : keyspace.databases()) {
            if (database.size() > 0) {
                all.mix(database.index());
                database.forEach((key, value) -> all.xor(
                        withValue(new Fingerprint().mix(key), value, isMortal(database, key))));
            }
        }
        return all;
    }

    /// The digest of the value of `key`, even if expired; zeros if the key is missing.
    static Fingerprint of(Database database, Bytes key) {
        Fingerprint digest = new Fingerprint();
        return database.contents().value(key).map(value -> withValue(digest, value, isMortal(database, key))).orElse(digest);
    }

    private static boolean isMortal(Database database, Bytes key) {
        return database.contents().deadline(key) != Value.NEVER;
    }

    private static Fingerprint withValue(Fingerprint digest, Value value, boolean hasTtl) {
        value.addTo(digest);
        return hasTtl ? digest.xor(TTL_MARKER) : digest;
    }
}
