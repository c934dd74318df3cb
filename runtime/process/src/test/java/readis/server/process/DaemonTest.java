package readis.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.build.NotOnWindows;
import readis.build.Processes;

/// A shell script takes the place of the server's `java`.
@NotOnWindows("it needs sh and sessions")
class DaemonTest {

    static final class Parent {

        static void main() throws IOException, InterruptedException {
            // Makes the JDK open its modules, for which it needs the real home folder.
            Objects.requireNonNull(Object.class.getResource("Object.class"));
            System.setProperty("java.home", ".");
            System.exit(Daemon.start(List.of("--port", "7000")));
        }
    }

    /// Prints its process ID and that of its process group.
    static final class Leaver {

        static void main() throws IOException, InterruptedException {
            Daemon.leaveSession();
            String pid = String.valueOf(ProcessHandle.current().pid());
            System.out.println(pid);
            new ProcessBuilder("ps", "-o", "pgid=", "-p", pid).inheritIO().start().waitFor();
        }
    }

    @TempDir
    private Path folder;

    @Test
    void theParentSucceedsSilentlyOnceTheServerIsReady() throws IOException {
        Processes.Exit exit = start("echo \"$@\" > arguments; echo loading; echo 'readis: ready on port 7000'; exit 3");

        assertThat(exit).isEqualTo(new Processes.Exit(0, ""));
        assertThat(folder.resolve("arguments")).content().startsWith("-Dreadis.parent=leaves ")
                .endsWith(" server --port 7000\n");
    }

    @Test
    void aServerThatDoesNotStartShowsItsOutputAndItsStatus() throws IOException {
        assertThat(start("echo loading; echo reason >&2; exit 3")).isEqualTo(new Processes.Exit(3, "loading\nreason\n"));
    }

    @Test
    void aDaemonLeadsAProcessGroupOfItsOwn() throws IOException {
        String ids = ChildJvm.run(ChildJvm.of(Leaver.class, "--enable-native-access=ALL-UNNAMED")).output();

        assertThat(ids).matches("(\\d+)\\s+\\1\\s+");
    }

    private Processes.Exit start(String script) throws IOException {
        Path java = Files.writeString(Files.createDirectory(folder.resolve("bin")).resolve("java"), "#!/bin/sh\n" + script);
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        return ChildJvm.run(ChildJvm.of(Parent.class).directory(folder.toFile()).redirectErrorStream(true));
    }
}
