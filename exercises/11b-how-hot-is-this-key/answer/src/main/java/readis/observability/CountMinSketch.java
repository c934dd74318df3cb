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
        double next = estimate(identity) + 1;
        for (int row = 0; row < rows.length; row++) {
            int place = place(identity, row);
            rows[row][place] = Math.max(rows[row][place], next);
        }
    }

    /// Estimates a key's access count. The result is never too low, and rarely much too high.
    ///
    /// @param identity the key's 64-bit hash
    double estimate(long identity) {
        double least = Double.MAX_VALUE;
        for (int row = 0; row < rows.length; row++) {
            least = Math.min(least, rows[row][place(identity, row)]);
        }
        return least;
    }

    private int place(long identity, int row) {
        return (int) (identity >>> 16 * row) & rows[row].length - 1;
    }

    /// Decays all counts.
    ///
    /// @param factor between 0 and 1: 0.5 halves every count
    void fade(double factor) {
        for (double[] row : rows) {
            for (int place = 0; place < row.length; place++) {
                row[place] *= factor;
            }
        }
    }
}
