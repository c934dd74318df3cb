package readis.server.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ThreadTimesTest {

    @TempDir
    private Path process;

    @Test
    void usage() throws IOException {
        thread("1", "java", 1000);
        thread("2", "C2 CompilerThre", 5000);
        ThreadTimes before = ThreadTimes.read(process);
        thread("1", "java", 1200);
        thread("2", "C2 CompilerThre", 5700);
        thread("3", "GC Thread#0", 30);
        ThreadTimes after = ThreadTimes.read(process);
        assertThat(after.workSince(before)).isEqualTo(230);
        assertThat(after.compilationSince(before)).isEqualTo(700);
    }

    @Test
    void aThreadThatHasEndedSubtractsNothing() throws IOException {
        thread("1", "java", 1000);
        thread("2", "worker", 5000);
        ThreadTimes before = ThreadTimes.read(process);
        thread("1", "java", 1200);
        Files.delete(process.resolve("task/2/schedstat"));
        assertThat(ThreadTimes.read(process).workSince(before)).isEqualTo(200);
    }

    private void thread(String id, String name, long nanos) throws IOException {
        Path folder = Files.createDirectories(process.resolve("task").resolve(id));
        Files.writeString(folder.resolve("comm"), name + "\n");
        Files.writeString(folder.resolve("schedstat"), nanos + " 75703 1\n");
    }
}
