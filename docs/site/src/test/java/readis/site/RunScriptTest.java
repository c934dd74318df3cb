package readis.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.build.Processes;

/// The script works from another directory, and with an unsuitable `JAVA_HOME`.
@Tag("ci")
class RunScriptTest {

    @TempDir
    private Path root;

    private Path folder;

    @BeforeEach
    void writeScript() throws IOException {
        folder = Files.createDirectory(root.resolve("ann's tiny"));
        assertThat(RunScript.writeInto(folder)).isTrue();
    }

    @Test
    void itSaysHowToCompile() throws IOException, InterruptedException {
        Path jdk = fakeJdk("25.0.1");
        assertThat(run(1, jdk)).singleElement().asString()
                .contains("not compiled", "'" + jdk + "/bin/javac' -d classes *.java");
    }

    @Test
    void itPassesOnTheArgumentsAndSkipsAnOldJdk() throws IOException, InterruptedException {
        Path source = Files.writeString(folder.resolve("TinyRedis.java"),
                "void main(String[] args) { IO.println(List.of(args)); System.exit(7); }");
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none",
                "-d", folder.resolve("classes").toString(), source.toString())).isZero();
        assertThat(run(7, fakeJdk("21.0.4"), "--replicaof", "host 1", "", "*")).contains("[--replicaof, host 1, , *]");
    }

    @Test
    void itPrefersASuitableJavaHome() throws IOException, InterruptedException {
        Files.createFile(Files.createDirectory(folder.resolve("classes")).resolve("TinyRedis.class"));
        assertThat(run(0, fakeJdk("26"))).containsExactly("Java 26");
    }

    private Path fakeJdk(String version) throws IOException {
        Path bin = Files.createDirectories(root.resolve("jdk " + version).resolve("bin"));
        Files.writeString(bin.resolveSibling("release"), "JAVA_VERSION=\"" + version + "\"\n");
        Path java = Files.writeString(bin.resolve("java"), "#!/bin/sh\necho Java " + version + "\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        return bin.getParent();
    }

    private List<String> run(int status, Path javaHome, String... arguments) throws IOException, InterruptedException {
        Path output = root.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(
                Stream.concat(Stream.of(folder.resolve(RunScript.NAME).toString()), Stream.of(arguments)).toList())
                .directory(root.toFile()).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("JAVA_HOME", javaHome.toString());
        assertThat(Processes.run(builder).status()).isEqualTo(status);
        return Files.readAllLines(output);
    }
}
