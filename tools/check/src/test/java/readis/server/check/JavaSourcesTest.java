package readis.server.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which of a student's Java files reach the compiler, and in what state.
class JavaSourcesTest {

    private static final String APP = """
            // Scratch is not used.
            public class App { String url = "http://Scratch{"; char brace = '{'; void main() { new Store(); } }
            """;
    private static final String STORE = "public final class Store { Entry é; }\nrecord Entry() { }\n";

    @TempDir
    private Path folder;

    @BeforeEach
    void submitAProgram() throws IOException {
        submit("App.java", APP);
        submit("Store.java", STORE);
    }

    private void submit(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
    }

    private List<String> prepare() throws IOException {
        return JavaSources.prepare(folder, List.of("java", "App"), "javac *.java");
    }

    @Test
    void usage() throws IOException {
        submit("Scratch.java", "class Scratch { void main( { \"");
        submit("App copy.java", APP.replace("new Store();", ""));
        submit("old/Store.java", "class Store { }");
        assertThat(prepare()).containsExactly("Ignored App copy.java: App.java has the same class, and was graded.",
                "Ignored Scratch.java: the graded code does not use it.",
                "Ignored old/Store.java: Store.java has the same class, and was graded.");
        assertThat(folder.resolve("Scratch.java")).isEmptyFile();
        assertThat(folder.resolve("App copy.java")).isEmptyFile();
        assertThat(folder.resolve("App.java")).hasContent(APP);
    }

    @Test
    void theTestsThatTheBookAsksForGetNoNote() throws IOException {
        submit("test/DictProperties.java", "class DictProperties { Store store; }");
        submit("Simulator.java", "class Simulator { Checks checks; void main() { } }");
        submit("Checks.java", "class Checks { void unfinished(");
        submit("Wire.java", "class Wire { }");
        submit("test/Store.java", "class Store { }");
        assertThat(prepare()).containsExactly("Ignored test/Store.java: Store.java has the same class, and was graded.");
        assertThat(folder.resolve("Checks.java")).isEmptyFile();
    }

    @Test
    void everyEncodingBecomesUtf8() throws IOException {
        for (byte[] bytes : List.of(STORE.getBytes(ISO_8859_1), STORE.getBytes(UTF_16),
                ("\uFEFF" + STORE).getBytes(UTF_8))) {
            Files.write(folder.resolve("Store.java"), bytes);
            assertThat(JavaSources.prepare(folder, List.of("sh", "run.sh"), "")).isEmpty();
            assertThat(folder.resolve("Store.java")).hasBinaryContent(STORE.getBytes(UTF_8));
        }
    }

    @Test
    void aClassIsFoundUnderAnyNameUnlessItsVersionsDiffer() throws IOException {
        Files.move(folder.resolve("Store.java"), folder.resolve("Store (1).java"));
        submit("Store (2).java", STORE.replace("Entry() { }", "Entry(int a) { }"));
        assertThatIOException().isThrownBy(this::prepare).withMessageContaining("different versions of Store");
        submit("Store (2).java", "/* the same */" + STORE);
        assertThat(prepare()).hasSize(1);
        assertThat(folder.resolve("Store.java")).hasBinaryContent(STORE.getBytes(UTF_8));
    }

    @Test
    void aCopyThatTheBuildDoesNotCompileNeverWins() throws IOException {
        submit("src/App.java", APP);
        submit("src/Types.java", STORE.replace("public ", ""));
        submit("src2/Entry.java", "class Entry { }");
        for (String build : List.of("javac src/*.java", "javac $(find ./src -name '*.java')", "cd src && javac *.java")) {
            submit("Store.java", STORE);
            JavaSources.prepare(folder, List.of("java", "App"), build);
            assertThat(folder.resolve("src/App.java")).as(build).isNotEmptyFile();
            assertThat(folder.resolve("src/Types.java")).as(build).isNotEmptyFile();
            assertThat(folder.resolve("Store.java")).as(build).isEmptyFile();
        }
    }

    @Test
    void versionsOutsideTheBuildMayDiffer() throws IOException {
        submit("Store.java", "class Store { class Node { } }");
        submit("v1/Node.java", "class Node { }");
        submit("v2/Node.java", "class Node { int next; }");
        assertThat(prepare()).isEmpty();
    }

    @Test
    void aCompactSourceFileKeepsItsName() throws IOException {
        submit("App.java", "public record Pair() { }\nvoid main() { new Store(); }");
        assertThat(prepare()).isEmpty();
        assertThat(folder.resolve("App.java")).isNotEmptyFile();
    }

    @Test
    void aTextBlockMayEndWithABackslash() throws IOException {
        submit("App.java", "class App { String a = ```\n\\\\```; Store main; String b = ```\n```; }".replace('`', '"'));
        assertThat(prepare()).isEmpty();
    }

    @Test
    void aScriptMayNameTheMainClass() throws IOException {
        submit("run.sh", "exec java -cp classes App");
        submit("Scratch.java", "class Scratch { void main() { } }");
        assertThat(JavaSources.prepare(folder, List.of("./run.sh"), "javac *.java")).singleElement().asString()
                .startsWith("Ignored Scratch.java");
    }

    @Test
    void nothingIsSkippedIfItMayBeLoadedInAnotherWay() throws IOException {
        submit("Plugin.java", "class Plugin { }");
        assertThat(JavaSources.prepare(folder, List.of("java", "App"), "mvn package")).isEmpty();
        assertThat(JavaSources.prepare(folder, List.of("java", "-jar", "all.jar"), "javac *.java")).isEmpty();
        submit("App.java", APP.replace("new Store()", "Class.forName(name)"));
        assertThat(prepare()).isEmpty();
        assertThat(folder.resolve("Plugin.java")).isNotEmptyFile();
    }
}
