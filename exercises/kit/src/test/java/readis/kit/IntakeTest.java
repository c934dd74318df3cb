package readis.kit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static readis.kit.ToyCourse.ANSWER;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.report.Student;

/// Which files of a submission reach the compiler.
@Tag("ci")
class IntakeTest {

    private static final String COUNTER = "src/main/java/toy/Counter.java";
    private static final String TEST = "src/test/java/toy/CounterTest.java";

    @TempDir
    private Path root;
    @TempDir
    private Path upload;
    private ToyCourse toy;
    private Intake intake;

    @BeforeEach
    void createCourse() {
        toy = ToyCourse.in(root);
    }

    static byte[] zip(String name, byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes, ISO_8859_1)) {
            zip.putNextEntry(new ZipEntry(name));
            zip.write(content);
        }
        return bytes.toByteArray();
    }

    private void submit(String name, String text) {
        Sources.write(upload.resolve(name), text);
    }

    private Submission accept() throws Exception {
        intake = new Intake(toy.course(), Submission.testsOf(toy.exercise(), Files.createTempDirectory(root, "work")));
        return intake.accept(Student.of(upload));
    }

    private String counter() throws Exception {
        return Files.readString(accept().files().get(COUNTER));
    }

    @Test
    void usage() throws Exception {
        submit("week 3/final/ada_1042_Counter-1.java", ANSWER);
        submit("__MACOSX/._Counter.java", "\0\5\26\7");
        assertThat(counter()).isEqualTo(ANSWER);
        assertThat(intake.notes()).isEmpty();
    }

    @Test
    void filesAreReadAsEditorsSaveThem() throws Exception {
        String text = "// José\n" + ANSWER;
        String windows = "\uFEFF" + text.replace("\n", "\r\n");
        for (byte[] bytes : List.of(text.getBytes(ISO_8859_1), windows.getBytes(UTF_8), windows.getBytes(UTF_16LE))) {
            Files.write(upload.resolve("Counter.java"), bytes);
            assertThat(counter()).isEqualTo(text);
        }
    }

    @Test
    void nestedZipsAreReadWhateverTheirEntriesAreCalled() throws Exception {
        Files.write(upload.resolve("work.ZIP"), zip("inner.zip", zip("..\\Übung\\Counter.java", ANSWER.getBytes(UTF_8))));
        assertThat(counter()).isEqualTo(ANSWER);
    }

    @Test
    void onlyClassesThatTheSolutionUsesAreAdded() throws Exception {
        submit("Counter.java", ANSWER.replace("return 1;", "return First.ONE; // see ScratchTest"));
        submit("Parts.java", "package toy; class Unused { } class First extends toy.more.Second { }");
        submit("Second.java", "package toy.more; public class Second { public static int ONE = 1; }");
        submit("ScratchTest.java", "package toy; class ScratchTest { does not compile");
        assertThat(accept().files())
                .containsOnlyKeys(COUNTER, TEST, "src/main/java/toy/Unused.java", "src/main/java/toy/more/Second.java");
        assertThat(intake.notes()).containsExactly("Ignored ScratchTest.java: the graded code does not use it.");
    }

    @Test
    void whatEveryStudentHandsInGetsNoNote() throws Exception {
        toy.write(Manifest.FILE, Sources.read(toy.folder().resolve(Manifest.FILE))
                + "optional = toy.Spare, toy.Absent\nbeside = Main\n");
        toy.write("answer/src/main/java/toy/Spare.java", "package toy; class Spare { }");
        toy.write("answer/src/main/java/toy/Absent.java", "package toy; class Absent { }");
        submit("Counter.java", ANSWER);
        submit("Spare.java", "package toy; class Spare { }");
        submit("Main.java", "void main() { new toy.Server(); }");
        submit("Server.java", "package toy; class Server { Store store; }");
        submit("Store.java", "package toy; class Store { Server server; }");
        submit("classes/Main.class", "");
        submit("Forgotten.java", "package toy; class Forgotten { }");
        assertThat(accept().files()).hasSize(4).containsKey("src/main/java/toy/Absent.java");
        assertThat(intake.notes()).containsExactly("Ignored Forgotten.java: the graded code does not use it.");
        assertThat(intake.notesAfterErrors()).hasSize(2).last().asString()
                .startsWith("Ignored Main.java, Server.java, Store.java: ");
    }

    @Test
    void onlyAnAddedServicesFileGetsANote() throws Exception {
        String services = "src/main/resources/META-INF/services/";
        toy.write(services + "toy.Provided", "toy.Counter");
        submit(COUNTER, ANSWER);
        submit(services + "toy.Provided", "toy.Counter");
        submit(services + "toy.Added", "toy.Counter");
        accept();
        assertThat(intake.notes()).containsExactly("Ignored " + services + "toy.Added: only .java files are graded.");
    }

    @Test
    void trustedClassesCannotBeReplaced() throws Exception {
        submit("Counter.java", ANSWER.replace("return 1;", "CounterTest a; readis.storage.Dict b; Math c; return 1;"));
        submit("Mine.java", "package toy; class Mine { } class CounterTest { }");
        submit("Dict.java", "package readis.storage; public class Dict { }");
        submit("Math.java", "package toy; class Math { }");
        assertThat(accept().files()).containsOnlyKeys(COUNTER, TEST).containsEntry(TEST, toy.folder().resolve(TEST));
        assertThat(intake.notes()).hasSize(3).contains("Ignored Mine.java: toy.CounterTest cannot be replaced.");

        submit("Counter.java", ANSWER + "class CounterTest { }");
        assertThatThrownBy(this::accept).hasMessageStartingWith("Counter.java declares toy.CounterTest");
    }

    @Test
    void aMissingFileIsNotTakenFromTheInstructorsCopy() throws Exception {
        toy.handIn("", "");
        submit("Other.java", "class Other { }");
        Files.createSymbolicLink(upload.resolve("Counter.java"), toy.folder().resolve(COUNTER));
        assertThat(counter()).contains("99z task 1");
        assertThat(intake.notes()).contains("Counter.java was not submitted, so the starter's was graded.");
    }

    @Test
    void inACopyOfTheRepositoryOnlyTheExercisesFolderCounts() throws Exception {
        submit("protocol/" + COUNTER, ANSWER);
        submit("exercises/99z-counting/" + Manifest.FILE, "");
        submit("exercises/kit/Grade.java", "class Grade { }");
        submit("exercises/99z-counting/answer/" + COUNTER, ANSWER);
        assertThatThrownBy(this::accept).hasMessageStartingWith("it has no Java files for 99z");

        submit("exercises/99z-counting/" + COUNTER, ANSWER + "// mine");
        assertThat(counter()).endsWith("// mine");
    }

    @Test
    void onlyTheFileNameDecidesBetweenTwoVersions() throws Exception {
        submit("Counter.java", ANSWER);
        submit("same/Counter.java", ANSWER + "// a copy");
        assertThat(counter()).isEqualTo(ANSWER);

        submit("Counter (1).java", ANSWER.replace("return 1;", "return 0;"));
        assertThat(counter()).isEqualTo(ANSWER);
        assertThat(intake.notes()).containsExactly(
                "Ignored Counter (1).java, same/Counter.java: Counter.java has the same class, and was graded.");

        submit("other/Counter.java", ANSWER.replace("return 1;", "return 0;"));
        assertThatThrownBy(this::accept).hasMessageContaining("different versions of toy.Counter");
    }

    private void submitStarter(String folder) {
        submit(folder + COUNTER, Sources.read(toy.folder().resolve(COUNTER)).replace("    ", "\t"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"exercises/99z-counting - Copy/" + COUNTER, "Counter.java",
        "exercises/99z-counting/src/main/java/toy/Counter (1).java"})
    void theChangedVersionIsGradedWhereverTheStarterIs(String name) throws Exception {
        submitStarter("exercises/99z-counting/");
        submitStarter("lib/starters/99z/");
        submit(name, ANSWER);
        assertThat(counter()).isEqualTo(ANSWER);
        assertThat(intake.notes()).containsExactly(
                "Graded " + name + ". Ignored exercises/99z-counting/" + COUNTER + ": the unchanged starter.");
    }

    @Test
    void aZipIsOpenedIfOnlyTheStarterIsBesideIt() throws Exception {
        submitStarter("");
        Files.write(upload.resolve("final.zip"), zip("Counter.java", ANSWER.getBytes(UTF_8)));
        assertThat(counter()).isEqualTo(ANSWER);

        submit(COUNTER, ANSWER + "// loose");
        assertThat(counter()).endsWith("// loose");
        assertThat(intake.notes()).singleElement().asString().startsWith("Ignored final.zip: ");
    }

    @Test
    void aZipIsOpenedIfOnlyANamesakeIsBesideIt() throws Exception {
        submit("Counter.java", "class Counter { int ofAnotherProgram; }");
        Files.write(upload.resolve("final.zip"), zip(COUNTER, ANSWER.getBytes(UTF_8)));
        assertThat(counter()).isEqualTo(ANSWER);
    }

    @Test
    void anUntouchedCloneEarnsNothingFromTheCoursesOwnSolutions() throws Exception {
        submitStarter("exercises/99z-counting/");
        submit("protocol/" + COUNTER, ANSWER);
        submit("protocol/pom.xml", "");
        submit("exercises/kit/pom.xml", "");
        submit("exercises/98z-earlier/" + COUNTER, ANSWER);
        submit("exercises/kit/src/test/resources/solutions.zip", "");
        Files.write(upload.resolve("exercises/kit/src/test/resources/solutions.zip"),
                zip("Counter.java", ANSWER.getBytes(UTF_8)));
        assertThat(counter()).contains("99z task 1");
        assertThat(intake.notes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"mine/src/main/java/toy/", "solution/", "cluster/", "exercises/solution/", "tiny/", "cs61b/",
        "exercises/99z-counting/solution/", "exercises/99z-counting/src copy/main/java/toy/"})
    void theOneChangedVersionElsewhereIsGradedAndNamed(String folder) throws Exception {
        submitStarter("exercises/99z-counting/");
        submit("mine/pom.xml", "");
        submit("tiny-03/Counter.java", "class Counter { }");
        submit(folder + "Counter.java", ANSWER + "class Extra { Helper helper; }");
        submit(folder + "Helper.java", "package toy; class Helper { }");
        assertThat(accept().files()).containsKey("src/main/java/toy/Helper.java");
        assertThat(intake.notes()).contains(
                "Graded " + folder + "Counter.java. Ignored exercises/99z-counting/" + COUNTER + ": the unchanged starter.");
    }

    @Test
    void onlyAClassThatSrcLacksComesFromAnotherPlace() throws Exception {
        String old = "exercises/99z-counting-old/src/main/java/toy/";
        submit("exercises/99z-counting/" + COUNTER,
                "package toy; import java.util.List; class Counter { record Role() { } List<Role> roles; Helper helper; }");
        submit(old + "Role.java", "package toy; class Role { Missing missing; }");
        submit(old + "List.java", "package toy; class List { Missing missing; }");
        submit("Helper.java", "package toy; class Helper { }");
        assertThat(accept().files()).containsOnlyKeys(COUNTER, TEST, "src/main/java/toy/Helper.java");
    }

    @Test
    void aDamagedZipIsRejectedOnlyIfThereIsNothingElse() throws Exception {
        submit("work.zip", "PK");
        assertThatThrownBy(this::accept).hasMessageContaining("work.zip cannot be unpacked");

        submitStarter("exercises/99z-counting/");
        submit("solution/Counter.java", ANSWER.replace("package toy;", ""));
        accept();
        assertThat(intake.notes()).containsExactly(
                "Ignored solution/Counter.java: its package or class name differs from the starter's.",
                "Ignored work.zip: the zip is damaged or too large.");
    }

    @Test
    void severalVersionsElsewhereAreNamed() throws Exception {
        submitStarter("exercises/99z-counting/");
        Files.write(upload.resolve("exercises/work.zip"), zip("Counter.java", ANSWER.getBytes(UTF_8)));
        assertThat(counter()).isEqualTo(ANSWER);

        submit("a/Counter.java", ANSWER + "class A { }");
        submit("b/Counter.java", ANSWER + "class B { }");
        assertThatThrownBy(this::accept).hasMessageContaining("versions of toy.Counter: a/Counter.java, b/Counter.java");

        submit("exercises/99z-counting/" + COUNTER, ANSWER);
        submit("b/Huge.java", " ".repeat(Upload.MAX_SOURCE_BYTES + 1));
        assertThat(counter()).isEqualTo(ANSWER);
        assertThat(intake.notes()).singleElement().asString().startsWith("Ignored a/Counter.java, b/Counter.java: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"storage/lists/", "backup/", "exercises/99z-counting/answer copy/", "solutions/98z/",
        "sources/", "tiny/module/", "exercises/99z-counting/answer.bak/", "ex98z/", "solutions/98z_mine/"})
    void aReferenceOrAnotherExercisesWorkEarnsNothing(String folder) throws Exception {
        submitStarter("exercises/99z-counting/");
        submit("backup/pom.xml", "");
        submit("backup/src/main/java/other/package-info.java", "package other;");
        submit("sources/src/main/java/toy/package-info.java", "package toy;");
        submit("tiny/module/src/main/java/toy/package-info.java", "package toy;");
        submit(folder + COUNTER, ANSWER);
        assertThat(counter()).contains("99z task 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Counter.java.txt", "work.rar", "answers.pdf", "target/Counter.java", ".mine/Counter.java"})
    void aSkippedFileIsNamed(String name) throws Exception {
        submitStarter("99z-counting/");
        submit(name, ANSWER);
        accept();
        assertThat(intake.notes()).hasSize(2).last().asString().startsWith("Ignored " + name + ": ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"package main.java.toy;", ""})
    void aRewrittenPackageLineIsNamed(String line) throws Exception {
        submitStarter("");
        submit("ada_Counter.java", ANSWER.replace("package toy;", line));
        accept();
        assertThat(intake.wrongPackages()).singleElement().extracting(error -> error.text("/")).asString()
                .startsWith("ada_Counter.java:1: the package line ").contains("It must be: package toy;", line);
    }

    @Test
    void anOversizedFileIsRejected() throws Exception {
        Files.write(upload.resolve("big.zip"), zip("Counter.java", new byte[2 << 20]));
        assertThatThrownBy(this::accept).hasMessageContaining("big.zip/Counter.java exceeds the limit");
    }

    @Test
    void aPackageLineIsWrongWhereTheStarterHasNone() {
        assertThat(StudentFile.parse("Wire.java", "package tiny;\nclass Wire {}").wrongPackage("").orElseThrow().message())
                .startsWith("the package line must be removed");
    }
}
