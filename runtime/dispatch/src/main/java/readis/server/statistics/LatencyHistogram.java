package readis.server.statistics;

import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import readis.observability.CommandLatencies.Distribution;

/// A histogram of a command's latencies, accurate to two significant digits (Redis: HdrHistogram).
///
/// One counter per nanosecond would need a billion counters, yet the difference between 1,200,003 and 1,200,004 ns does not
/// matter. So values below 256 get one bucket (cell) each, and every further power of two gets 128. No bucket is wider than
/// 1% of its value, and one second is near bucket 3000. Recording costs one shift and one addition; percentile queries,
/// which are rare, scan the buckets.
final class LatencyHistogram {

    private static final long LONGEST = 1_000_000_000;
    private static final int CELLS_PER_DOUBLING = 128;
    private static final long FIRST_DOUBLING = 1024;
    private static final long NANOS_PER_MICRO = 1000;
    /// The leading zeros of the largest value that has a cell of its own.
    private static final int ZEROS = Long.numberOfLeadingZeros(2 * CELLS_PER_DOUBLING - 1);

    private long[] cells = new long[0];
    private long total;
    /// Kept until the next call is recorded, because LATENCY HISTOGRAM asks for that of every command.
    private Distribution distribution = new Distribution(0, new TreeMap<>());

    /// Records a call of `nanos` ns, capped at one second.
    void record(long nanos) {
        int cell = cell(Math.clamp(nanos, 1, LONGEST));
        if (cell >= cells.length) {
            cells = Arrays.copyOf(cells, (cell / CELLS_PER_DOUBLING + 1) * CELLS_PER_DOUBLING);
        }
        cells[cell]++;
        total++;
    }

    boolean isEmpty() {
        return total == 0;
    }

    /// The given percentile in ns: the upper bound of its bucket or, for 0, the lower bound of the shortest call's bucket.
    long percentile(double percent) {
        long wanted = Math.max(1, (long) (percent / 100 * total + 0.5));
        int cell = 0;
        for (long passed = cells[0]; passed < wanted; passed += cells[cell]) {
            cell++;
        }
        return percent == 0 ? min(cell) : min(cell + 1) - 1;
    }

    /// Cumulative call counts by latency in µs, at each doubling of 1024 ns where the count increases.
    Distribution distribution() {
        if (distribution.calls() != total) {
            distribution = new Distribution(total, cumulativeCounts());
        }
        return distribution;
    }

    private SortedMap<Long, Long> cumulativeCounts() {
        SortedMap<Long, Long> upTo = new TreeMap<>();
        long counted = 0;
        int next = 0;
        for (long nanos = FIRST_DOUBLING; counted < total; nanos *= 2) {
            long before = counted;
            for (; next < cells.length && next <= cell(nanos); next++) {
                counted += cells[next];
            }
            if (counted > before) {
                upTo.put((min(next) - 1) / NANOS_PER_MICRO, counted);
            }
        }
        return upTo;
    }

    private static int cell(long value) {
        int shift = Math.max(0, ZEROS - Long.numberOfLeadingZeros(value));
        return shift * CELLS_PER_DOUBLING + (int) (value >>> shift);
    }

    /// The lower bound of `cell`.
    private static long min(int cell) {
        int shift = Math.max(0, cell / CELLS_PER_DOUBLING - 1);
        return (long) (cell - shift * CELLS_PER_DOUBLING) << shift;
    }
}
