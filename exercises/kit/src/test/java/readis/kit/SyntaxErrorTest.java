package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.kit.Layout.COUNTER;
import static readis.kit.Layout.EXERCISE;
import static readis.kit.Layout.PACKAGE;
import static readis.kit.ToyCourse.ANSWER;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.report.Report.Item;

/// The cards of files that do not parse.
@Tag("ci")
class SyntaxErrorTest {

    @TempDir
    private Path root;
    private ToyCourse toy;

    @BeforeEach
    void createCourse() {
        toy = ToyCourse.in(root);
    }

    private String firstError() {
        return toy.grade().errors().getFirst().text("/");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            return 1;    | return 1; }                         | 10: the method two is outside the class. Look above it
            return 1;    | if (true) return 1; }               | 10: the method two is outside the class. Look above it
            return 1;    | }} int sum = 1;                     | 7: the variable sum is outside the class
            /// One.     | } Counter() { }                     | 5: the constructor is outside the class
            return 3;    | return 3; }} void four() {{         | 15: the method four is outside the class
            return 3;    | return 3; }} class Math {           | 17: class, interface
            package toy; | import java.util.List; package toy; | 1: class, interface
            package toy; | Ada Lovelace package toy;           | 1: class,
            package toy; | pakage toy;                         | 1: this is read as the variable toy, outside any class
            """)
    void theFirstErrorPointsToTheTypo(String right, String wrong, String error) {
        toy.handIn(right, wrong);
        assertThat(firstError()).startsWith(COUNTER + ":" + error);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Counter.java                             | return 1;     | return 1; }
            exercises/99z-counting-mine/Counter.java | package       | /* Ada package
            solution/Counter (1).java                | package       | Package
            Counter.java                             | package       | My package for week 1 package
            solution/Counter.java                    | class Counter | class
            """)
    void workOutsideSrcIsBegun(String name, String right, String wrong, @TempDir Path repository) throws IOException {
        Layout.write(new Layout(true, false, Set.of(), Set.of()).files(toy), repository);
        Sources.write(repository.resolve(name), ANSWER.replace(right, wrong));
        RowResult result = new WeekExercise(toy.grading(), repository, root.resolve("cards")).grade(() -> { });
        assertThat(result.status()).isEqualTo(RowResult.Status.DOES_NOT_COMPILE);
        assertThat(result.errors()).extracting(CompileError::file).containsOnly(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"package toy; class Helper { } int one() { return 1; }", "package toy; clas Helper { }",
        "class Helper { } int one() { return 1; }"})
    void anAddedClassGetsItsOwnErrors(String helper) {
        toy.handIn("return 1;", "return new Helper().one();");
        toy.write(PACKAGE + "Helper.java", helper);
        ScoreCard card = toy.grade();
        assertThat(card.errors()).extracting(CompileError::source).containsOnly(helper);
        assertThat(card.notes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"readis,toy;", "readis..toy;", "readis. toy"})
    void aMistypedDotDoesNotHideThePackage(String name) {
        StudentFile file = StudentFile.parse("Counter.java", ANSWER.replace("toy;", name));
        assertThat(file.types()).containsExactly("readis.toy.Counter");
    }

    @Test
    void scratchFilesAndCopiesChangeNoMark() {
        toy.handIn("return 1;", "Thread.State notes; return 1;");
        toy.write(PACKAGE + "State.java", "package toy; class State { } void draft() { }");
        toy.write(PACKAGE + "Counter (1).java", ANSWER + "void draft() { }");
        toy.write(PACKAGE + "CounterOld.java", ANSWER + "void draft() { }");
        toy.write("src/Counter.java", "Ask about task 2.");
        assertThat(toy.grade().lost()).isEmpty();
    }

    @Test
    void aBackupThatDoesNotParseLosesATieAndItsErrorIsNoted() {
        toy.handIn("return 1;", "return Helper.ONE;");
        toy.write(PACKAGE + "Helper.java", "package toy; class Helper { static int ONE = 1; }");
        toy.write("src/backup/Helper.java", "package toy; class Helper { static int ONE = 1 }");
        toy.write("src/backup/Counter.java", ANSWER.replace("return 1;", "return 1; }"));
        ScoreCard card = toy.grade();
        assertThat(card.lost()).isEmpty();
        assertThat(String.join("\n", card.notes())).contains("backup/Helper.java (line 1: ';' expected)",
                "backup/Counter.java (line 10: the method two is outside the class");
    }

    @ParameterizedTest
    @ValueSource(strings = {"solution/Counter.java", "work.zip/Counter.java", EXERCISE + PACKAGE + "Counter (1).java"})
    void aStarterThatLacksASemicolonDisplacesNoSolution(String name, @TempDir Path repository) throws IOException {
        Map<String, String> files = new Layout(true, false, Set.of(), Set.of()).files(toy);
        files.put(EXERCISE + COUNTER, files.get(EXERCISE + COUNTER).replace(");", ")"));
        files.put(name, ANSWER);
        Layout.write(files, repository);
        RowResult result = new WeekExercise(toy.grading(), repository, root.resolve("cards")).grade(() -> { });
        assertThat(result.status()).isEqualTo(RowResult.Status.GRADED);
        assertThat(result.items()).allMatch(Item::passed);
    }

    @Test
    void aCompactProgramMayHaveMethodsOutsideItsClasses() {
        String text = "class Store { }\nvoid main() { }";
        assertThat(Syntax.parse("Main.java", text).errors()).isEmpty();
        assertThat(Syntax.parse("TinyRedis.java", text.replace("main", "mian")).errors()).isEmpty();
        assertThat(StudentFile.parse("TinyRedis.java", text + "}").types()).containsExactly("TinyRedis");
        assertThat(Syntax.parse("Store.java", text).errors()).extracting(CompileError::line).containsExactly(2);
    }
}
