package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.build.NotOnWindows;
import readis.docs.ToyProject.Result;

/// The law of docs/decisions/0007-stale-builds.md: after any edits, the launcher's build has the classes of a clean build,
/// and fails in the same modules. Each edit of `toy-edits.txt` has its own modules, so one run of Maven tries them all.
@Tag("ci")
@Tag("slow")
@NotOnWindows("./readis needs sh")
class RebuildTest {

    @TempDir
    private static Path built;
    private static Result original;
    private static Result edited;

    private ToyProject toy;

    @BeforeAll
    static void buildCleanly(@TempDir Path other) throws Exception {
        original = ToyProject.in(built).build("");
        ToyProject clean = ToyProject.in(other);
        clean.edit();
        edited = clean.build("");
    }

    @BeforeEach
    void copyTheOriginalBuild(@TempDir Path folder) throws IOException {
        toy = new ToyProject(folder.resolve("CS 440"));
        try (Stream<Path> files = Files.walk(built)) {
            for (Path file : files.toList()) {
                Files.copy(file, toy.root().resolve(built.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    /// Otherwise a stale class would pass the other tests.
    @Test
    void eachEditChangesOrBreaksTheModuleThatUsesIt() {
        assertThat(original.status()).isZero();
        assertThat(edited.failed()).isEqualTo(modulesEndingIn("-breaks"));
        for (String module : modulesEndingIn("-changes")) {
            assertThat(filesOf(edited, module)).as(module).isNotEmpty().isNotEqualTo(filesOf(original, module));
        }
    }

    @Test
    void aBuildAfterEditsEqualsACleanOneAndABodyCompilesNoOtherModule() throws Exception {
        List<Path> kept = Stream.of("body-stays/target/classes/User.class", "body-stays/target/test-classes/UserCheck.class",
                "body/target/test-classes/BaseCheck.class").map(toy.root()::resolve).toList();
        FileTime mark = FileTime.fromMillis(86_400_000);
        for (Path file : kept) {
            Files.setLastModifiedTime(file, mark);
        }
        toy.edit();
        assertEqual(toy.build(""), edited);
        assertThat(kept).allSatisfy(file -> assertThat(Files.getLastModifiedTime(file)).isEqualTo(mark));
    }

    @Test
    void undoingEditsAfterAFailedBuildRestoresTheClasses() throws Exception {
        toy.edit();
        toy.build("");
        assertEqual(toy.build(""), edited);
        toy.undo();
        assertEqual(toy.build(""), original);
    }

    @Test
    void whatPlainMavenOrAnIdeHasWrittenIsNotKept() throws Exception {
        toy.edit();
        toy.buildWithPlainMaven();
        toy.undo();
        Files.writeString(toy.root().resolve("body/target/classes/Base.class"), "written by an IDE");
        Files.delete(toy.root().resolve("body-stays/target/test-classes/UserCheck.class"));
        assertEqual(toy.build(""), original);
    }

    @Test
    void classesThatABuildHasSkippedAreCompiledByTheNext() throws Exception {
        toy.edit();
        toy.build("-Dmaven.test.skip=true");
        assertEqual(toy.build(""), edited);
    }

    private static void assertEqual(Result actual, Result clean) {
        assertThat(actual.failed()).isEqualTo(clean.failed());
        assertThat(actual.status()).isEqualTo(clean.status());
        assertThat(actual.files().keySet()).isEqualTo(clean.files().keySet());
        assertThat(actual.files().keySet()).as("the files that differ from a clean build's")
                .filteredOn(name -> !actual.files().get(name).equals(clean.files().get(name))).isEmpty();
    }

    private static Set<String> modulesEndingIn(String suffix) {
        return original.files().keySet().stream().map(name -> name.substring(0, name.indexOf('/')))
                .filter(module -> module.endsWith(suffix)).collect(Collectors.toSet());
    }

    private static List<Map.Entry<String, String>> filesOf(Result result, String module) {
        return result.files().entrySet().stream().filter(file -> file.getKey().startsWith(module + "/")).toList();
    }
}
