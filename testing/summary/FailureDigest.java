import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Chooses the report that best explains a bug, and lists the other broken laws above it.
///
/// One bug often fails many tests, in an order that depends on the file system. The best report names a law and has the
/// smallest input. The texts are those of `readis.failures.FailureReport`.
public final class FailureDigest implements Function<List<String>, String> {

    /// A report's second line, up to the end of the law's first sentence.
    private static final Pattern LAW = Pattern.compile("\\A.*\\nLaw (.*?)(?:(?<=\\.) |\\n)");
    private static final Pattern INPUT = Pattern.compile("(?s)\\nThe smallest failing input:\\n(.*?)\\n\\n");
    private static final int MAX_TITLES = 5;

    private static final Comparator<String> BEST_FIRST = Comparator
            .comparing((String report) -> law(report).isEmpty())
            .thenComparing(report -> input(report).isEmpty())
            .thenComparingLong(report -> input(report).lines().count())
            .thenComparingInt(report -> input(report).length())
            .thenComparing(Comparator.naturalOrder());

    /// @param reports at least one, in any order
    @Override
    public String apply(List<String> reports) {
        List<String> sorted = reports.stream().sorted(BEST_FIRST).collect(Collectors.toList());
        String best = sorted.get(0);
        if (sorted.size() == 1) {
            return best;
        }
        String others = law(best).isPresent() ? otherLaws(sorted) : otherTitles(sorted);
        return (sorted.size() - 1) + " more failed; their reports are in target/failures.\n" + others + "\n" + best;
    }

    private static String otherLaws(List<String> sorted) {
        return sorted.stream().flatMap(report -> law(report).stream()).distinct().skip(1)
                .map(law -> "    also broken: " + law + "\n").collect(Collectors.joining());
    }

    private static String otherTitles(List<String> sorted) {
        return sorted.stream().skip(1).limit(MAX_TITLES).flatMap(report -> report.lines().limit(1))
                .map(title -> "    " + title + "\n").collect(Collectors.joining());
    }

    /// The ID and the first sentence of the report's law.
    static Optional<String> law(String report) {
        return find(LAW, report);
    }

    /// Empty for a test that generates no input.
    private static String input(String report) {
        return find(INPUT, report).orElse("");
    }

    private static Optional<String> find(Pattern pattern, String report) {
        return pattern.matcher(report).results().findFirst().map(found -> found.group(1));
    }
}
