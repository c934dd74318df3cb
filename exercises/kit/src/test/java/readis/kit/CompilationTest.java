package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompilationTest {

    @TempDir
    private Path folder;

    @Test
    void anErrorIsReportedAfterAnEarlierCompilationsJarWasDeleted() throws IOException {
        Path jar = Files.write(folder.resolve("library.jar"), IntakeTest.zip("a/b.txt", new byte[1]));
        Path source = Files.writeString(folder.resolve("A.java"), "class A { }");
        assertThat(Compilation.compile(List.of(source), List.of(jar), folder.resolve("first"))).isEmpty();
        Files.delete(jar);
        Files.writeString(source, "class A { int a = b; }");

        assertThat(Compilation.compile(List.of(source), List.of(), folder.resolve("second"))).hasSize(1);
    }
}
