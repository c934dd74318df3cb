package readis.server.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import readis.build.NotOnWindows;
import readis.build.Processes;

@NotOnWindows("it sends SIGTERM")
class InterruptionTest {

    /// Waits for a child that sends it SIGTERM, and then for the end of that child.
    static final class Tool {

        static void main() throws IOException, InterruptedException {
            try (Interruption interruption = new Interruption()) {
                System.out.println("before: " + interruption.happened());
                Process child = new ProcessBuilder("sh", "-c", "kill -TERM $PPID; exec sleep 60").start();
                try {
                    new CountDownLatch(1).await();
                } catch (InterruptedException expected) {
                    System.out.println("after: " + interruption.happened() + ", child: " + child.waitFor());
                }
            }
        }
    }

    /// The limit is shorter than the wait for a tool that never finishes.
    @Test
    void aSignalEndsTheChildrenAndLetsTheToolCleanUp() throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

        Processes.Exit exit = Processes.run(Duration.ofSeconds(14),
                new ProcessBuilder(java, "-cp", System.getProperty("java.class.path"), Tool.class.getName()));

        assertThat(exit.output()).isEqualTo("before: false\nafter: true, child: 143\n");
    }

    @Test
    void aTemporaryFolderIsDeletedWithItsContent() throws IOException {
        TemporaryFolder folder = TemporaryFolder.create();
        Files.createFile(folder.path().resolve("dump.rdb"));

        folder.close();

        assertThat(folder.path()).doesNotExist();
    }
}
