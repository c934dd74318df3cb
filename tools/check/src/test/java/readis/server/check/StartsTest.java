package readis.server.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import readis.build.NotOnWindows;
import readis.server.check.ThreadedServer.Locking;

class StartsTest {

    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration SHORT = Duration.ofNanos(1);

    @Test
    @NotOnWindows("the program is a shell command")
    void aProgramThatNeedsTheLongerTimeAtEveryStartIsNoticed() throws IOException {
        AtomicInteger count = new AtomicInteger();
        Program.Launcher program = (flags, output) -> count.getAndIncrement() == 0 ? new ThreadedServer(Locking.PER_REQUEST)
                : ChildProcess.launcher(List.of("sh", "-c", "sleep 600")).start(flags, output);
        Starts starts = new Starts(LONG, SHORT);
        Checker checker = new Checker(program, program, 0, LONG, starts, false);
        Stage listening = new Selection().stage("jm1");

        assertThat(checker.check(listening)).isEmpty();
        assertThat(starts.hasListened()).isTrue();
        assertThat(starts.wasOnlyFirstInTime()).isFalse();
        assertThat(checker.check(listening).orElseThrow().noStart()).contains(NoStart.NOT_LISTENING);
        assertThat(starts.wasOnlyFirstInTime()).isTrue();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void anIdleProgramOnAnotherPortDoesNotGetTheLongerTime(@TempDir Path folder) throws IOException {
        Path source = Files.writeString(folder.resolve("Deaf.java"), """
                void main() throws Exception {
                    new ServerSocket(0, 1, InetAddress.getLoopbackAddress()).accept();
                }""");
        Program.Launcher program = ChildProcess.launcher(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), source.toString()));
        Checker checker = new Checker(program, program, 0, Duration.ofSeconds(1),
                new Starts(Duration.ofHours(1), SHORT), false);

        assertThat(checker.check(new Selection().stage("jm1")).orElseThrow().outcome()).contains("idle and listens on port");
    }
}
