package readis.server.statistics;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import readis.protocol.Bytes;
import readis.protocol.Doubles;
import readis.protocol.command.Directive;
import readis.protocol.command.InfoPage;

/// Whether command latencies are tracked, and which percentiles INFO shows.
final class LatencyTracking {

    private static final String NAME = "latency-tracking-info-percentiles";
    private static final double NANOS_PER_MICRO = 1000;
    private static final int DIGITS = 6;

    private final Directive<Boolean> wanted = Directive.yesOrNo("latency-tracking", true);
    private final Directive<List<Double>> percentiles = Directive.words(NAME, List.of(50.0, 99.0, 99.9),
            (text, _) -> read(text), LatencyTracking::written).alwaysWritten();

    private static List<Double> read(String text) {
        return text.isEmpty() ? List.of() : Arrays.stream(text.split(" ", -1)).map(LatencyTracking::percentile).toList();
    }

    private static double percentile(String word) {
        double percent = Doubles.typed(Bytes.of(word))
                .orElseThrow(() -> new IllegalArgumentException("Invalid " + NAME + " parameters"));
        if (percent < 0 || percent > 100) {
            throw new IllegalArgumentException(NAME + " parameters should sit between [0.0,100.0]");
        }
        return percent;
    }

    private static String written(List<Double> percentiles) {
        return percentiles.stream().map(LatencyTracking::written).collect(Collectors.joining(" "));
    }

    private static String written(double percent) {
        return new BigDecimal(percent).setScale(DIGITS, RoundingMode.HALF_EVEN).stripTrailingZeros().toPlainString();
    }

    List<Directive<?>> directives() {
        return List.of(wanted, percentiles);
    }

    boolean isOn() {
        return wanted.value();
    }

    /// What INFO shows of `latencies`: `p50=4.015,p99=7.007`, in microseconds.
    String summary(LatencyHistogram latencies) {
        return percentiles.value().stream().map(percent -> "p" + written(percent) + "="
                + InfoPage.decimals(latencies.percentile(percent) / NANOS_PER_MICRO, 3)).collect(Collectors.joining(","));
    }
}
