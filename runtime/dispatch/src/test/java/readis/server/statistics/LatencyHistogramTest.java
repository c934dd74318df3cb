package readis.server.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.DoubleRange;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.NotEmpty;
import org.junit.jupiter.api.Test;

/// Percentiles of durations: as exact as two digits are.
class LatencyHistogramTest {

    @Test
    void usage() {
        LatencyHistogram latencies = new LatencyHistogram();
        assertThat(latencies.isEmpty()).isTrue();
        List.of(4000L, 5000L, 120_000L).forEach(latencies::record);
        assertThat(latencies.percentile(50)).isEqualTo(5023);
        assertThat(latencies.percentile(100)).isEqualTo(120_319);
        assertThat(latencies.percentile(0)).isEqualTo(4000);
    }

    /// What redis-server shows for a call of 4 microseconds: `p50=4.015`.
    @Test
    void aValueStandsForItsCell() {
        LatencyHistogram latencies = new LatencyHistogram();
        latencies.record(4000);
        assertThat(latencies.percentile(50)).isEqualTo(4015);
    }

    @Test
    void whatTakesLongerThanASecondCountsAsASecond() {
        LatencyHistogram latencies = new LatencyHistogram();
        latencies.record(Long.MAX_VALUE);
        latencies.record(0);
        assertThat(latencies.percentile(0)).isEqualTo(1);
        assertThat(latencies.percentile(100)).isBetween(1_000_000_000L, 1_010_000_000L);
    }

    @Test
    void theDistributionIncludesCallsAfterAnEarlierQuery() {
        LatencyHistogram latencies = new LatencyHistogram();
        latencies.record(4000);
        assertThat(latencies.distribution().upTo()).isEqualTo(Map.of(4L, 1L));
        latencies.record(8000);
        assertThat(latencies.distribution().upTo()).isEqualTo(Map.of(4L, 1L, 8L, 2L));
    }

    @Property(tries = 200)
    void percentilesAreThoseOfTheSortedValues(
            @ForAll @NotEmpty List<@LongRange(min = 1, max = 1_000_000_000) Long> values,
            @ForAll @DoubleRange(min = 0, max = 100, minIncluded = false) double percent) {
        LatencyHistogram latencies = new LatencyHistogram();
        values.forEach(latencies::record);
        List<Long> sorted = values.stream().sorted().toList();
        int rank = Math.clamp((long) (percent / 100 * sorted.size() + 0.5), 1, sorted.size());
        long exact = sorted.get(rank - 1);
        assertThat(latencies.percentile(percent)).isBetween(exact, exact + exact / 100 + 1);
        assertThat(latencies.percentile(100)).isGreaterThanOrEqualTo(Collections.max(values));
    }
}
