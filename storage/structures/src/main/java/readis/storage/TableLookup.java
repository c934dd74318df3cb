package readis.storage;

import readis.protocol.Bytes;

/// The trace of one hash table lookup.
///
/// @param table the table searched
/// @param bucket in which the key belongs
/// @param compared the number of entries compared, including the match
public record TableLookup(Dict<?> table, Bytes key, int bucket, int buckets, int compared, boolean isFound) {

    /// Observes searches in all tables of a `Keyspace`, its values included.
    @FunctionalInterface
    public interface Listener {
        /// Called before each search, on the command thread. Must not search itself.
        void on(TableLookup lookup);
    }

    /// Traces a lookup of `key` in a chained table. During rehashing, two chains are searched.
    static TableLookup of(Dict<?> table, Bytes key, int hash, Dict.Entry<?>[] chains, Dict.Entry<?>[] newChains) {
        TableLookup lookup = of(table, key, hash, chains, 0);
        return lookup.isFound || newChains.length == 0 ? lookup : of(table, key, hash, newChains, lookup.compared);
    }

    private static TableLookup of(Dict<?> table, Bytes key, int hash, Dict.Entry<?>[] chains, int comparedBefore) {
        int bucket = hash & chains.length - 1;
        int compared = comparedBefore;
        for (Dict.Entry<?> entry = chains[bucket]; entry != null; entry = entry.next) {
            compared++;
            if (key.equalsArray(entry.key)) {
                return new TableLookup(table, key, bucket, chains.length, compared, true);
            }
        }
        return new TableLookup(table, key, bucket, chains.length, compared, false);
    }
}
