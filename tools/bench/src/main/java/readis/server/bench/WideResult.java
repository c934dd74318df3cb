package readis.server.bench;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/// The CPU time that each server needs for one case of [WideTrial].
///
/// @param line the case, as in `cases.txt`
record WideResult(Dataset dataset, String line, double redisNanos, double readisNanos) {

    private static final String HEADER = """
            CPU time per case, worst first. Below 1.00, Readis needs less.
            Growth is the ratio divided by the ratio at a tenth of the size.

            | Readis / redis-server | growth | redis-server, µs | Readis, µs | data | size | case |
            |--:|--:|--:|--:|---|--:|---|
            """;

    /// The results as a Markdown table, followed by their summary.
    static String table(List<WideResult> results) {
        List<WideResult> worstFirst = results.stream().sorted(Comparator.comparing(WideResult::ratio).reversed()).toList();
        double mean = Math.exp(results.stream().mapToDouble(result -> Math.log(result.ratio())).average().orElseThrow());
        String growth = results.stream().flatMap(result -> result.growth(results).stream()).max(Double::compare)
                .map(largest -> String.format(Locale.ROOT, ", largest growth %.2f", largest)).orElse("");
        return HEADER + worstFirst.stream().map(result -> result.row(results)).collect(Collectors.joining())
                + String.format(Locale.ROOT, "\n%d cases: geometric mean %.2f, worst %.2f%s\n", results.size(), mean,
                        worstFirst.getFirst().ratio(), growth);
    }

    double ratio() {
        return readisNanos / redisNanos;
    }

    private Optional<Double> growth(List<WideResult> results) {
        return results.stream().filter(other -> other.line.equals(line) && other.dataset.name().equals(dataset.name())
                && other.dataset.size() * 10 == dataset.size()).findAny().map(smaller -> ratio() / smaller.ratio());
    }

    private String row(List<WideResult> results) {
        return String.format(Locale.ROOT, "| %.2f | %s | %.2f | %.2f | %s | %,d | `%s` |\n", ratio(),
                growth(results).map(growth -> String.format(Locale.ROOT, "%.2f", growth)).orElse(""),
                redisNanos / 1000, readisNanos / 1000, dataset.name(), dataset.size(), line);
    }
}
