package readis.server.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.build.NotOnWindows;
import readis.server.check.ThreadedServer.Locking;

class FileStepsTest {

    @ParameterizedTest
    @ValueSource(strings = {"-- cut the last 1 bytes off log --", "-- write the lines to log --\nline"})
    @NotOnWindows("has no named pipes among its files")
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aNamedPipeInTheProgramsFolderFailsTheStage(String step) throws IOException {
        Program.Launcher program = (flags, _) -> {
            new ProcessBuilder("mkfifo", Path.of(flags.getLast(), "log").toString()).start().onExit().join();
            return new ThreadedServer(Locking.PER_REQUEST);
        };
        String transcript = "```transcript\n-- start with --port {port} --dir {folder} --\n" + step + "\n```";
        Stage stage = new Stage("own", "", new Stage.Track("", ""), transcript, List.of());
        assertThat(new Checker(program, program, 0, Duration.ofSeconds(30)).check(stage).orElseThrow().outcome())
                .contains("log is neither a regular file nor a folder");
    }
}
