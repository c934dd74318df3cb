package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which tasks a compile error in a file of an overlay can cost.
class TestFilesTest {

    @TempDir
    private Path root;
    @TempDir
    private Path folder;
    private ToyCourse toy;

    @BeforeEach
    void createCourse() {
        toy = ToyCourse.in(root);
    }

    @Test
    void aHelperIsNeededByTheTasksOfItsUsersEvenThroughAnotherHelper() {
        write("Inner", "class Inner { }");
        write("Outer", "class Outer { Inner inner; }");
        write("OneTest", "@Task(1) class OneTest { Outer outer; }");
        write("TwoTest", "class TwoTest { @Test @Task(2) void a() { Inner.call(); } }");
        write("ThreeTest", "@Task(3) class ThreeTest { record Inner() { } Inner own; /* Outer */ }");
        assertThat(tasksThatNeed("Inner")).containsOnly(1, 2);
        assertThat(tasksThatNeed("Outer")).containsOnly(1);
    }

    @Test
    void aSubclassInheritsOnlyTheTasksOfMethods() {
        write("Base", "@Task(1) class Base { @Task(2) void a() { } }");
        write("Sub", "/// Like @Task(1).\n@Task(only = {\"a\"}, value = 3) class Sub extends Base { }");
        assertThat(tasksThatNeed("Sub")).containsOnly(2, 3);
    }

    @Test
    void aTaskThatIsNotALiteralMayBeAny() {
        write("OneTest", "@Task(Numbers.ONE) class OneTest { }");
        assertThat(tasksThatNeed("OneTest")).containsOnly(1, 2, 3);
    }

    @Test
    void aReplacedHarnessIsNeededByThePublicTestsThatUseIt() {
        toy.write("src/test/java/toy/Inputs.java", "class Inputs { }");
        toy.write("src/test/java/toy/TwoTest.java", "@Task(2) class TwoTest { Inputs inputs; }");
        write("Inputs", "class Inputs { int more; }");
        assertThat(tasksThatNeed("Inputs")).containsOnly(2);
    }

    @Test
    void theHashOfATaskCoversOnlyTheFilesThatItNeeds() {
        write("Helper", "class Helper { }");
        write("OneTest", "@Task(1) class OneTest { Helper helper; }");
        write("TwoTest", "@Task(2) class TwoTest { }");
        TestFiles before = files();
        write("Helper", "class Helper { int more; }");
        assertThat(files().hash(1)).isNotEqualTo(before.hash(1));
        assertThat(files().hash(2)).isEqualTo(before.hash(2));
    }

    /// Stored decisions name a test by its hash. This one is from `sha256sum`.
    @Test
    void theHashIsThatOfTheText() {
        write("OneTest", "@Task(1) class OneTest { }");
        assertThat(files().hash(1)).isEqualTo("4e0bf1e88e0cc5266a467178e41e7e4759183abb7741feadddc076b5d5344588");
    }

    private Set<Integer> tasksThatNeed(String name) {
        TestFiles files = files();
        return files.tasksThatNeed(files.fileOf(new CompileError(file(name).toString(), 1, 1, "", "")));
    }

    private TestFiles files() {
        Overlay overlay = new Overlay(toy.exercise(), folder);
        return new TestFiles(overlay, Submission.testsOf(toy.exercise(), root.resolve("work")).with(toy.exercise(), folder));
    }

    private void write(String name, String source) {
        Sources.write(file(name), source);
    }

    private Path file(String name) {
        return folder.resolve("src/test/java/toy/" + name + ".java");
    }
}
