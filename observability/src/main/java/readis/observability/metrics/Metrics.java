package readis.observability.metrics;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot.UnknownDataPointSnapshot;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// Converts INFO into Prometheus metric families. A family holds the series of one name, each with its own labels.
///
/// A field that INFO omits, such as the master link on a master, has no series.
public final class Metrics {

    private static final String PREFIX = "redis_";

    private record Family(String name, Series.Kind kind, String help, Map<Labels, Double> values) {

        MetricSnapshot snapshot() {
            return switch (kind) {
                case GAUGE, STATUS -> new GaugeSnapshot(new MetricMetadata(name, help),
                        points((value, labels) -> new GaugeDataPointSnapshot(value, labels, null)));
                case COUNTER -> new CounterSnapshot(new MetricMetadata(name.replaceFirst("_total$", ""), help),
                        points((value, labels) -> new CounterDataPointSnapshot(value, labels, null, 0)));
                case UNTYPED -> new UnknownSnapshot(new MetricMetadata(name, help),
                        points((value, labels) -> new UnknownDataPointSnapshot(value, labels, null)));
            };
        }

        private <T> List<T> points(BiFunction<Double, Labels, T> point) {
            return values.entrySet().stream().map(entry -> point.apply(entry.getValue(), entry.getKey())).toList();
        }
    }

    private final Map<String, Family> families = new LinkedHashMap<>();
    private final List<HistogramDataPointSnapshot> latencies = new ArrayList<>();

    private Metrics() {
    }

    /// Returns all metrics.
    ///
    /// @param sections INFO's fields, by section
    public static MetricSnapshots of(Map<String, Map<String, String>> sections) {
        Metrics metrics = new Metrics();
        Map<String, String> fields = new LinkedHashMap<>();
        sections.values().forEach(fields::putAll);
        Series.ALL.stream().filter(series -> fields.containsKey(series.field()))
                .forEach(series -> metrics.add(series.name(), series.kind(), series.help(), Labels.EMPTY,
                        series.value(fields.get(series.field()))));
        new LabelledSeries(metrics, fields).addAll();
        HistogramSnapshot histograms = new HistogramSnapshot(
                new MetricMetadata(PREFIX + "commands_latencies_usec", "Latencies per command"), metrics.latencies);
        return new MetricSnapshots(
                Stream.concat(metrics.families.values().stream().map(Family::snapshot), Stream.of(histograms)).toList());
    }

    /// @param cumulative the number of calls up to each duration in microseconds, in ascending order
    void addLatencies(Labels command, Map<String, String> cumulative, double totalMicros) {
        ClassicHistogramBuckets.Builder buckets = ClassicHistogramBuckets.builder().bucket(Double.POSITIVE_INFINITY, 0);
        long below = 0;
        for (Map.Entry<String, String> bucket : cumulative.entrySet()) {
            long calls = Long.parseLong(bucket.getValue());
            buckets.bucket(Double.parseDouble(bucket.getKey()), calls - below);
            below = calls;
        }
        latencies.add(HistogramDataPointSnapshot.builder().classicHistogramBuckets(buckets.build()).sum(totalMicros)
                .labels(command).build());
    }

    void add(String name, Series.Kind kind, String help, Labels labels, double value) {
        families.computeIfAbsent(name, _ -> new Family(PREFIX + name, kind, help, new LinkedHashMap<>()))
                .values().put(labels, value);
    }
}
