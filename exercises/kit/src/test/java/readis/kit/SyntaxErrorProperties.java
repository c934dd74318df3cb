package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;

/// **A file that does not parse is still the student's work, and its card shows the compiler's errors.** This checks the
/// rule on the course's solutions with one [Typo], using only the parser. [SyntaxErrorTest] checks whole cards.
@Tag("ci")
class SyntaxErrorProperties {

    private static final Course COURSE = Course.here();

    /// One file of an exercise's solution.
    record Solution(Exercise exercise, StudentFile file) {

        boolean isAdded() {
            return !exercise.stub().contains(file.primaryType());
        }

        @Override
        public String toString() {
            return exercise.id() + " " + file.name();
        }
    }

    @Provide
    Arbitrary<Solution> solutions() {
        return Arbitraries.of(COURSE.exercises().stream()
                .flatMap(exercise -> Starter.solution(COURSE, exercise).entrySet().stream()
                        .map(file -> new Solution(exercise, StudentFile.parse(file.getKey(), file.getValue()))))
                .filter(solution -> !solution.exercise().given().contains(solution.file().primaryType())).toList());
    }

    /// Half are near the top, where the package and the class are declared.
    @Provide
    Arbitrary<Typo> typos() {
        Arbitrary<Integer> indexes = Arbitraries.of(20, 10_000)
                .flatMap(limit -> Arbitraries.integers().between(0, limit).withDistribution(RandomDistribution.uniform()));
        return Combinators.combine(Arbitraries.of(Typo.Edit.class), Arbitraries.of(Typo.Unit.class), indexes).as(Typo::new);
    }

    @Property(tries = 600)
    void aFileThatDoesNotParseIsStillWork(@ForAll("solutions") Solution solution, @ForAll("typos") Typo typo) {
        StudentFile original = solution.file();
        String text = typo.applyTo(original.text());
        Syntax syntax = Syntax.parse(original.name(), text);
        Assume.that(!syntax.diagnostics().isEmpty());

        StudentFile mistyped = StudentFile.parse(original.name(), text);
        assertIsRecognized(solution, mistyped);
        assertThat(mistyped.wrongPackage(StudentFile.packageOf(original.primaryType()))).isEmpty();
        assertThat(syntax.errors()).isNotEmpty().noneMatch(error -> error.message().contains("compact source file"));
        syntax.diagnostics().stream().filter(error -> !error.getCode().contains("implicit.class")).findFirst()
                .ifPresent(first -> assertThat(syntax.errors()).anyMatch(error -> error.line() == first.getLineNumber()));
        if (braces(text).equals(braces(original.text())) && typo.unit() == Typo.Unit.TOKEN) {
            assertThat(syntax.errors().getFirst().message()).doesNotContain("} too many");
        }

        count("added class", solution.isAdded());
        count("member outside the class", !syntax.strayMembers().isEmpty());
        count("mistyped package line", !keepsPackageLine(original, mistyped));
    }

    private static void assertIsRecognized(Solution solution, StudentFile mistyped) {
        StudentFile original = solution.file();
        boolean keepsPackageLine = keepsPackageLine(original, mistyped);
        if (keepsPackageLine) {
            assertThat(mistyped.primaryType()).isEqualTo(original.primaryType());
        }
        if (solution.isAdded()) {
            StudentFile user = StudentFile.parse("User.java", "class User extends %s { }".formatted(original.primaryType()));
            assertThat(user.uses(mistyped)).as("found from a class that uses it").isTrue();
            return;
        }
        // With the solution as the starter, the typo is the student's only change.
        Changes changes = new Changes(solution.exercise(), List.of(original), List.of());
        assertThat(changes.differsFromStarter(mistyped)).as("work in src").isTrue();
        if (keepsPackageLine) {
            assertThat(changes.isCertainlyWork(mistyped)).as("work outside src").isTrue();
        }
    }

    private static boolean keepsPackageLine(StudentFile original, StudentFile mistyped) {
        return original.text().lines().filter(line -> line.startsWith("package ")).allMatch(mistyped.text()::contains);
    }

    private static String braces(String text) {
        return text.replaceAll("[^{}]", "");
    }

    private static void count(String event, boolean hasOccurred) {
        Statistics.label(event).collect(hasOccurred).coverage(coverage -> coverage.check(true).count(count -> count >= 5));
    }
}
