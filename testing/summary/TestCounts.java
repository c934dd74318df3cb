import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Counts the tests of this build in Surefire's XML reports, which every module writes.
final class TestCounts {

    private static final Pattern ELEMENT = Pattern.compile(" +<(testcase|failure|error|skipped)\\b");
    /// A test's own `classname` will not do, because jqwik omits the package.
    private static final Pattern CLASS = Pattern.compile("<testsuite .*? name=\"([^\"]*)");
    /// The reason is an attribute, or the first line of a failed assumption's stack trace. JUnit puts its own words first.
    private static final Pattern SKIPPED = Pattern.compile("    <skipped.*?(?:message=\"|CDATA\\[)"
            + "(?:[^\"]*(?:==&gt;|TestAbortedException:|Assumption failed:) )?([^\"]*)");

    private final List<Path> modules;
    /// When each report of an earlier build was written.
    private final Map<File, Long> earlier;

    /// Call it before the first test.
    TestCounts(List<Path> modules) {
        this.modules = modules;
        earlier = reports(modules).collect(Collectors.toMap(report -> report, File::lastModified));
    }

    boolean isEmpty() {
        return elements(modules).findAny().isEmpty();
    }

    boolean hasFailure(Path module) {
        return elements(List.of(module)).anyMatch(name -> name.equals("failure") || name.equals("error"));
    }

    /// The class, with its package, of each test that ran and was not skipped.
    List<String> executed(List<Path> selected) {
        List<String> tests = new ArrayList<>();
        String testClass = "";
        for (String line : newLines(selected).collect(Collectors.toList())) {
            Matcher suite = CLASS.matcher(line);
            if (suite.lookingAt()) {
                testClass = suite.group(1);
            } else if (line.startsWith("  <testcase ")) {
                tests.add(testClass);
            } else if (line.startsWith("    <skipped") && !tests.isEmpty()) {
                tests.remove(tests.size() - 1);
            }
        }
        return tests;
    }

    /// The distinct reasons for which tests were skipped.
    List<String> skipReasons(List<Path> selected) {
        return newLines(selected).map(SKIPPED::matcher).filter(Matcher::lookingAt)
                .map(found -> found.group(1).replace("&apos;", "'")).distinct().collect(Collectors.toList());
    }

    /// The totals of all modules, in Surefire's words.
    String totals() {
        Map<String, Long> counts = elements(modules)
                .collect(Collectors.groupingBy(name -> name, Collectors.counting()));
        return String.format("Tests run: %s, Failures: %s, Errors: %s, Skipped: %s", counts.getOrDefault("testcase", 0L),
                counts.getOrDefault("failure", 0L), counts.getOrDefault("error", 0L), counts.getOrDefault("skipped", 0L));
    }

    private Stream<String> elements(List<Path> selected) {
        return newLines(selected).map(ELEMENT::matcher).filter(Matcher::lookingAt).map(found -> found.group(1));
    }

    private Stream<String> newLines(List<Path> selected) {
        return reports(selected).filter(report -> report.lastModified() != earlier.getOrDefault(report, 0L))
                .flatMap(TestCounts::lines);
    }

    private static Stream<File> reports(List<Path> modules) {
        return modules.stream().map(module -> module.resolve("target/surefire-reports").toFile()).filter(File::isDirectory)
                .flatMap(folder -> Stream.of(folder.listFiles((parent, name) -> name.endsWith(".xml"))));
    }

    private static Stream<String> lines(File report) {
        try {
            return Files.readAllLines(report.toPath(), StandardCharsets.ISO_8859_1).stream();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
