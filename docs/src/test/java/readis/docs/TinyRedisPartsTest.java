package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.build.Processes;

/// The classes of the finished TinyRedis, used as a reader's own code uses them.
@Tag("ci")
class TinyRedisPartsTest {

    private static TinyProgram program;

    @TempDir
    private Path folder;

    @BeforeAll
    static void compile(@TempDir Path classes) throws IOException {
        program = TinyProgram.finished(classes);
    }

    @Test
    void aMissCreatesNoBucket() throws IOException, InterruptedException {
        assertThat(outputOf("""
                Dict dict = new Dict();
                dict.get("missing");
                dict.remove("absent");
                Field table = Dict.class.getDeclaredField("table");
                table.setAccessible(true);
                IO.println(Arrays.toString((Object[]) table.get(dict)));
                """)).containsExactly("[null, null, null, null]");
    }

    @Test
    void snapshotsAndTheClusterWorkWithoutALog() throws IOException, InterruptedException {
        assertThat(outputOf("""
                Settings settings = new Settings("--dir", "elsewhere");
                new Cluster(settings, new FileDisk());
                Commands commands = new Commands();
                new Rdb(settings, commands, new Store(InstantSource.system()), new FileDisk());
                IO.print(commands.execute(Client.disconnected(), List.of("SAVE")));
                """)).containsExactly("+OK");
        assertThat(folder.resolve("elsewhere/dump.rdb")).exists();
    }

    /// The server's own rows, which it adds first, cause no warning.
    @Test
    void anArgumentThatMayBeAKeyIsRoutedOrReported() throws IOException, InterruptedException {
        assertThat(outputOf("""
                new Server(new Settings(), InstantSource.system(), new Random(1), new FileDisk(), null);
                Commands commands = new Commands();
                commands.add("RENAME key destination", (_, _) -> Resp.OK);
                commands.add("TOUCH key [key...]", (_, _) -> Resp.OK);
                List<String> request = List.of("TOUCH", "a", "b", "c");
                IO.println(commands.find(request).keys(request));
                """)).containsExactly("Warning: RENAME is not routed by destination. Call it key, or add it to NOT_KEYS.",
                "[a, b, c]");
    }

    private List<String> outputOf(String statements) throws IOException, InterruptedException {
        Path source = Files.writeString(folder.resolve("Probe.java"), "void main() throws Exception {" + statements + "}");
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-sourcepath", "",
                "-cp", program.folder().toString(), "-d", program.folder().toString(), source.toString())).isZero();
        List<String> command = new ArrayList<>(TinyProgram.JAVA);
        command.addAll(List.of("-cp", program.folder().toString(), "Probe"));
        Path output = folder.resolve("output");
        Path errors = folder.resolve("errors");
        int status = Processes.run(new ProcessBuilder(command).directory(folder.toFile()).redirectOutput(output.toFile())
                .redirectError(errors.toFile())).status();
        assertThat(status).as(Repository.read(errors)).isZero();
        return Repository.read(output).lines().toList();
    }
}
