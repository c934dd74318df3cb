package readis.server.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ComparisonTest {

    private final Comparison faster = new Comparison(RedisBenchmark.named("get", 16),
            List.of(new Turn(100, 1, 1), new Turn(90, .5, 2), new Turn(500, 1, 4)),
            List.of(new Turn(200, 3, 9), new Turn(900, 1, 3), new Turn(100, .1, 2)));
    private final Comparison slower = new Comparison(new FanOut(1),
            List.of(new Turn(100)), List.of(new Turn(50)));

    @Test
    void usage() {
        String rows = faster.row() + slower.row();
        assertThat(Comparison.HEADER + rows + Comparison.lastRow(List.of(faster, slower))).isEqualTo("""
                Ratios of Readis to redis-server. Throughput is better above 1.00.
                Latencies (the 99th percentile and the longest wait) are better below 1.00.

                | test | -P | Readis / redis-server | single rounds | p99 latency | longest wait |
                |---|---|---|---|---|---|
                | GET | 16 | 2.00 | 0.20-10.00 | 1.00 | 1.50 |
                | FAN_OUT | 1 | 0.50 | 0.50-0.50 |  |  |
                | geometric mean | | 1.00 | | | |
                """);
    }

    @Test
    void theMeanIsThatOfWhatIsThere() {
        assertThat(Comparison.lastRow(List.of(faster))).isEqualTo("| geometric mean | | 2.00 | | | |\n");
        assertThat(Comparison.lastRow(List.of())).isEmpty();
    }

    @Test
    void theMedianOfAnEvenNumberLiesBetweenTheMiddleTwo() {
        assertThat(Comparison.median(List.of(4.0, 1.0, 2.0, 100.0))).isEqualTo(3.0);
    }
}
