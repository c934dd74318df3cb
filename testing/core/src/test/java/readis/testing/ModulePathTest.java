package readis.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.build.Processes;

@Tag("ci")
class ModulePathTest {

    /// Runs in a process of its own.
    static final class Program {

        public static void main(String[] arguments) {
            try (TestRedis redis = TestRedis.start()) {
                redis.call("EVAL", "return 1", 0);
            }
        }
    }

    @Test
    void aScriptNamesTheModulePathAsTheCause(@TempDir Path folder) throws IOException, InterruptedException {
        String classPath = System.getProperty("java.class.path");
        String loader = Stream.of(classPath.split(File.pathSeparator)).filter(jar -> jar.contains("gdx-jnigen-loader"))
                .findFirst().orElseThrow();
        ProcessBuilder program = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.io.tmpdir=" + folder, "-Duser.home=" + folder, "--module-path", loader,
                "--add-modules", "ALL-MODULE-PATH", "--class-path", classPath, Program.class.getName())
                .redirectErrorStream(true);
        String output = Processes.run(program).output();
        assertThat(output).contains("Scripts are unavailable", "module path").doesNotContain("Windows");
    }
}
