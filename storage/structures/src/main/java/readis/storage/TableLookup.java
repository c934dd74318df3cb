package readis.storage;

import readis.protocol.Bytes;

/// One search for a key in a hash table, for those who want to see how it goes.
///
/// @param table in which it was looked for
/// @param bucket in which the key belongs
/// @param compared how many entries of that bucket stood in the way, the one that was found included
public record TableLookup(Dict<?> table, Bytes key, int bucket, int buckets, int compared, boolean isFound) {

    /// Observes searches in all tables of a [Keyspace], its values included.
    @FunctionalInterface
    public interface Listener {
        /// Called before each search, on the command thread. Must not search itself.
        void on(TableLookup lookup);
    }

    /// What a search for `key` meets in a table of chains, of which two are looked at while the dict moves to a new one.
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
