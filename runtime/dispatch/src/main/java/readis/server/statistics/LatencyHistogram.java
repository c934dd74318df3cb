package readis.server.statistics;

import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import readis.observability.CommandLatencies.Distribution;

/// How long the calls of a command took: how many took how long, to two digits (Redis: HdrHistogram).
///
/// A counter for each nanosecond would be a thousand million counters. But it does not matter whether a call took 1 200 003
/// or 1 200 004 ns. So values below 256 have a cell each, and from there on each doubling has 128: no cell is wider than a
/// hundredth of what it stands for, and a second is cell 3000. To count a call costs one shift and one addition, and what
/// is asked seldom, the percentiles, walks over the cells.
final class LatencyHistogram {

    private static final long LONGEST = 1_000_000_000;
    private static final int CELLS_A_DOUBLING = 128;
    private static final long FIRST_DOUBLING = 1024;
    private static final long NANOS_A_MICRO = 1000;
    /// The leading zeros of the largest value that has a cell of its own.
    private static final int ZEROS = Long.numberOfLeadingZeros(2 * CELLS_A_DOUBLING - 1);

    private long[] cells = new long[0];
    private long total;

    /// A call has taken `nanos` ns; more than a second counts as a second.
    void record(long nanos) {
        int cell = cell(Math.clamp(nanos, 1, LONGEST));
        if (cell >= cells.length) {
            cells = Arrays.copyOf(cells, (cell / CELLS_A_DOUBLING + 1) * CELLS_A_DOUBLING);
        }
        cells[cell]++;
        total++;
    }

    boolean isEmpty() {
        return total == 0;
    }

    /// The duration, in ns, that so many per cent of the calls did not exceed: the largest that is counted with it, and for
    /// 0 per cent the smallest that is counted with the shortest call.
    long percentile(double percent) {
        long wanted = Math.max(1, (long) (percent / 100 * total + 0.5));
        int cell = 0;
        for (long passed = cells[0]; passed < wanted; passed += cells[cell]) {
            cell++;
        }
        return percent == 0 ? least(cell) : least(cell + 1) - 1;
    }

    /// How many calls took at most so many µs, at each doubling of 1024 ns at which there are more than before.
    Distribution distribution() {
        SortedMap<Long, Long> upTo = new TreeMap<>();
        long counted = 0;
        int next = 0;
        for (long nanos = FIRST_DOUBLING; counted < total; nanos *= 2) {
            long before = counted;
            for (; next < cells.length && next <= cell(nanos); next++) {
                counted += cells[next];
            }
            if (counted > before) {
                upTo.put((least(next) - 1) / NANOS_A_MICRO, counted);
            }
        }
        return new Distribution(total, upTo);
    }

    private static int cell(long value) {
        int shift = Math.max(0, ZEROS - Long.numberOfLeadingZeros(value));
        return shift * CELLS_A_DOUBLING + (int) (value >>> shift);
    }

    /// The least value that is counted in `cell`.
    private static long least(int cell) {
        int shift = Math.max(0, cell / CELLS_A_DOUBLING - 1);
        return (long) (cell - shift * CELLS_A_DOUBLING) << shift;
    }
}
