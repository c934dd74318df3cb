package readis.observability;

/// A count-min sketch: estimates the access count of every key with fewer counters than keys.
///
/// A key hashes to one counter per row, and collides with different keys in each. Every counter is an upper bound on the
/// true count, so the minimum is the best estimate.
///
/// Source: Cormode and Muthukrishnan, "An Improved Data Stream Summary", 2005.
///
/// Owned by the command thread.
final class CountMinSketch {

    private final double[][] rows;

    /// @param places the number of counters per row: a power of two, at most 65536
    CountMinSketch(int rows, int places) {
        this.rows = new double[rows][places];
    }

    /// Records one access to a key.
    ///
    /// @param identity the key's 64-bit hash
    void count(long identity) {
        throw new UnsupportedOperationException("11b task 1: No key is underestimated");
    }

    /// Estimates a key's access count. The result is never too low, and rarely much too high.
    ///
    /// @param identity the key's 64-bit hash
    double estimate(long identity) {
        throw new UnsupportedOperationException("11b task 1: No key is underestimated");
    }

    /// Decays all counts.
    ///
    /// @param factor between 0 and 1: 0.5 halves every count
    void fade(double factor) {
        throw new UnsupportedOperationException("11b task 4: Old accesses decay");
    }
}
