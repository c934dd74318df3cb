package readis.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PointsTest {

    @Test
    void usage() {
        assertThat(Points.text(Points.sum(Stream.of(0.7, 0.6, 0.7)))).isEqualTo("2");
        assertThat(Points.text(Points.sum(Stream.of(100, 0.57)))).isEqualTo("100.57");
    }

    @ParameterizedTest
    @CsvSource({"0.72, 1, 45, 32.4", "10.95, 11, 1, 0.99", "0.98, 1, 0.1, 0.09", "0.98, 1, 0, 0", "11, 11, 1, 1",
        "2, 3, 1, 0.67", "199, 200, 1, 1"})
    void scalingRoundsHalfUpButNeverTakesPartMarksToTheMaximum(double score, int fullMark, BigDecimal maximum,
            BigDecimal expected) {
        assertThat(Points.scale(score, fullMark, maximum)).isEqualByComparingTo(expected);
    }
}
