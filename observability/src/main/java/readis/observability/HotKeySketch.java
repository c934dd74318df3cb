package readis.observability;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import readis.protocol.Bytes;

/// Finds the most frequent keys (heavy hitters) with a fixed number of counters.
///
/// A key's hash selects a bucket of four counters. When a key without a counter arrives, the smaller of its weight and the
/// bucket's lowest count is subtracted from all four counters and from its weight. If weight remains, the key takes the
/// counter that reached zero.
///
/// Each subtraction removes five equal amounts. So a key is never overcounted, and is undercounted by at most a fifth of
/// its bucket's requests (law OBS-3). Decay multiplies all counts by one factor, which preserves the bound.
///
/// Each bucket is a Misra-Gries summary ("Finding repeated elements", 1982). Small buckets make an update O(1) and keep its
/// counters adjacent in memory.
final class HotKeySketch {

    /// The counters per bucket.
    static final int PLACES = 4;

    /// Longer key names are truncated, to bound memory.
    static final int LONGEST_KEY = 1024;

    /// The hash of each counter's key. The next three arrays have the same indexes.
    private final long[] identities;
    private final double[] counts;
    private final int[] databases;
    private final Bytes[] keys;
    /// The decayed total of all requests.
    private double all;

    /// A key and its estimated count.
    record HotKey(int database, Bytes key, double count) {
    }

    /// @param buckets a power of two
    HotKeySketch(int buckets) {
        identities = new long[buckets * PLACES];
        counts = new double[buckets * PLACES];
        databases = new int[buckets * PLACES];
        keys = new Bytes[buckets * PLACES];
        Arrays.fill(keys, Bytes.EMPTY);
    }

    /// Adds `requests` to the key's count.
    ///
    /// @param identity a 64-bit hash that clients cannot predict; keys with equal hashes share a counter
    void count(int database, Bytes key, long identity, int requests) {
        int first = firstPlace(identity);
        all += requests;
        for (int i = first; i < first + PLACES; i++) {
            if (identities[i] == identity) {
                counts[i] += requests;
                return;
            }
        }
        countNew(database, key, identity, requests);
    }

    /// The index of the first counter in the key's bucket.
    int firstPlace(long identity) {
        return (int) identity & identities.length - PLACES;
    }

    /// A free counter is 0, and so is the smallest.
    private void countNew(int database, Bytes key, long identity, int requests) {
        int first = firstPlace(identity);
        int smallest = smaller(smaller(first, first + 1), smaller(first + 2, first + 3));
        double price = Math.min(requests, counts[smallest]);
        if (price > 0) {
            for (int i = first; i < first + PLACES; i++) {
                counts[i] -= price;
            }
        }
        if (price < requests) {
            identities[smallest] = identity;
            counts[smallest] = requests - price;
            databases[smallest] = database;
            keys[smallest] = SlowLog.shortened(key, LONGEST_KEY);
        }
    }

    private int smaller(int one, int other) {
        return counts[one] <= counts[other] ? one : other;
    }

    /// Decays all counts.
    ///
    /// @param factor between 0 and 1
    void fade(double factor) {
        all *= factor;
        for (int i = 0; i < counts.length; i++) {
            counts[i] *= factor;
        }
    }

    /// The total number of requests, with the same decay.
    double all() {
        return all;
    }

    /// At most `limit` keys, the hottest first.
    List<HotKey> hottest(int limit) {
        return IntStream.range(0, keys.length).filter(i -> counts[i] > 0)
                .mapToObj(i -> new HotKey(databases[i], keys[i], counts[i]))
                .sorted(Comparator.comparingDouble(HotKey::count).reversed()).limit(limit).toList();
    }
}
