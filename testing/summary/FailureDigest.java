import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Chooses the report that best explains a bug, and lists the other broken laws and a few other tests above it.
///
/// One bug often fails many tests, in an order that depends on the file system. The best report names an endless loop,
/// or else a law. Then an assertion comes before another exception, and without a law, a message in words before a bare
/// one. Then the smallest input decides. The texts are those of `readis.failures.FailureReport`.
public final class FailureDigest implements Function<List<String>, String> {

    private static final Pattern TEST = Pattern.compile("\\AFAILED: ([^,\\n]*)");
    /// A report's second line, up to the end of the law's first sentence.
    private static final Pattern LAW = Pattern.compile("\\A.*\\nLaw (.*?)(?:(?<=\\.) |\\n)");
    private static final Pattern INPUT = Pattern.compile(
            "(?s)\\nThe (?:smallest failing input|input, not shrunk[^\\n]*):\\n(.*?)\\n\\n");
    /// A message that begins with the test's own words, and not with AssertJ's or with the name of an exception.
    private static final Pattern WORDS = Pattern.compile(
            "\\nWhat went wrong:\\n {4}(?!expected: |Expect|Multiple Failures|\\w+\\.\\w).*\\b[a-z]+ [a-z]+\\b");
    private static final Pattern EXCEPTION = Pattern.compile("\\nWhat went wrong:\\n {4}([a-z]\\w*\\.)+[A-Z][\\w$]*[:\\n]");
    private static final String CUT = " more lines in the full report)";
    /// A report without a cut wins even if its input has this many more lines.
    private static final int LINES_FOR_A_CUT = 5;
    private static final int MAX_TESTS = 5;

    private static final Comparator<String> BEST_FIRST = Comparator
            .comparing((String report) -> !hasEndedTheRun(report))
            .thenComparing(report -> law(report).isEmpty())
            .thenComparing(report -> EXCEPTION.matcher(report).find())
            .thenComparing(report -> law(report).isEmpty() && !WORDS.matcher(report).find())
            .thenComparing(report -> input(report).isEmpty())
            .thenComparingLong(report -> input(report).lines().count() + (report.contains(CUT) ? LINES_FOR_A_CUT : 0))
            .thenComparing(report -> report.contains(CUT))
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
        String others = otherLaws(sorted) + otherTestsWithoutALaw(sorted);
        return (sorted.size() - 1) + " more failed; their reports are in target/failures.\n" + others + "\n" + best;
    }

    private static String otherLaws(List<String> sorted) {
        return sorted.stream().flatMap(report -> law(report).stream()).distinct()
                .filter(law -> !law(sorted.get(0)).equals(Optional.of(law)))
                .map(law -> "    also broken: " + law + "\n").collect(Collectors.joining());
    }

    /// A test with many cases is named once.
    private static String otherTestsWithoutALaw(List<String> sorted) {
        return sorted.stream().skip(1).filter(report -> law(report).isEmpty()).flatMap(report -> find(TEST, report).stream())
                .distinct().limit(MAX_TESTS).map(test -> "    also failed: " + test + "\n").collect(Collectors.joining());
    }

    static boolean hasEndedTheRun(String report) {
        return report.contains("\nThis failure has ended the run");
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
