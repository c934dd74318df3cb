package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.build.Processes;
import readis.protocol.Reply;

/// Startup conditions that need a process: standard input and JVM-wide properties.
@Tag("ci")
class StartupProcessTest {

    @TempDir
    private Path folder;

    @Test
    void startsFromStandardInputWithoutIpv6() throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(ServeCommandTest.command("64m",
                List.of("--port", "0", "--dir", folder.toString(), "--requirepass", "-vX3k9", "-")));
        command.add(1, "-Djava.net.preferIPv4Stack=true");
        Process server = Processes.start(new ProcessBuilder(command).redirectErrorStream(true));
        try (Writer input = server.outputWriter()) {
            input.write("bind 127.0.0.1 -::1\nrequirepass overridden\n");
        }
        try (BufferedReader output = server.inputReader();
                WireClient client = WireClient.to(ServeCommandTest.portIn(output))) {
            assertThat(client.call("AUTH -vX3k9")).isEqualTo(Reply.OK);
            assertThat(client.call("CONFIG GET bind").toString()).contains("127.0.0.1 -::1");
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    /// With this `os.name`, luajava picks its DLL, which cannot be loaded, and directories are not synced.
    @Test
    void withoutLuaOnlyScriptsFail() throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(ServeCommandTest.command("64m",
                List.of("--port", "0", "--dir", folder.toString())));
        command.addAll(1, List.of("-Dos.name=Windows 11", "-Djava.io.tmpdir=" + folder, "-Duser.home=" + folder));
        Process server = Processes.start(new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true));
        try (BufferedReader output = server.inputReader();
                WireClient client = WireClient.to(ServeCommandTest.portIn(output))) {
            for (String line : List.of("EVAL 'return 1' 0", "SCRIPT LOAD 'return 1'", "FUNCTION LOAD \"#!lua name=l\\n\"")) {
                assertThat(client.call(line).toString()).as(line).contains("Scripts are unavailable");
            }
            for (String line : List.of("SET k v", "SCRIPT FLUSH", "FUNCTION FLUSH", "INFO everything", "SAVE")) {
                assertThat(client.call(line)).as(line).isNotInstanceOf(Reply.Error.class);
            }
        } finally {
            server.destroyForcibly().waitFor();
        }
    }
}
