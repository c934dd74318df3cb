package readis.report;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.stream.Stream;

/// The arithmetic of scores, which have at most two decimals. Only part marks give a score that is not whole.
public final class Points {

    private static final BigDecimal SMALLEST_STEP = new BigDecimal("0.01");

    private Points() {
    }

    /// Adds hundredths, so that equal sums are equal doubles.
    public static double sum(Stream<? extends Number> points) {
        return points.mapToLong(one -> Math.round(100 * one.doubleValue())).sum() / 100.0;
    }

    /// `1` or `0.85`, in every locale.
    public static String text(Number points) {
        return BigDecimal.valueOf(points.doubleValue()).stripTrailingZeros().toPlainString();
    }

    /// Converts a score out of `fullMark` to one out of `maximum`. It rounds half up to two decimals, which is what the
    /// course platforms show, but never rounds part marks up to the maximum.
    public static BigDecimal scale(double score, int fullMark, BigDecimal maximum) {
        BigDecimal limit = score % 1 == 0 ? maximum : maximum.subtract(SMALLEST_STEP).max(BigDecimal.ZERO);
        return maximum.multiply(BigDecimal.valueOf(score)).divide(BigDecimal.valueOf(fullMark), 2, RoundingMode.HALF_UP)
                .min(limit);
    }
}
