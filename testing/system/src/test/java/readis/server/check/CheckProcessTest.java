package readis.server.check;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import readis.build.Processes;

/// `readis check` as a process: its exit status, its reports, and the processes that it must not leave behind.
@Tag("ci")
class CheckProcessTest {

    private static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

    @TempDir
    private Path folder;

    @Test
    void theStarterPassesOnlyTheFirstStage() throws Exception {
        assertThat(start("--starter", ".").waitFor()).isZero();
        assertThat(start("--stage", "jm1", "--timeout", "60", "--", JAVA, "Server.java").waitFor()).isZero();
        assertThat(read("target/check/results.json")).contains("\"score\": 1.0");

        assertThat(start("--stage=rg2,wy1", "--seed=7", "--timeout", "2", "--", JAVA, "Server.java").waitFor()).isOne();
        assertThat(read("output")).contains("0 passed, 1 failed, 1 not run", "docs/01-protocol.md",
                "ConnectionCommands.ping", "--stage rg2 --seed 7 --timeout 2 --");
        assertThat(read("target/check/junit.xml")).contains("tests=\"2\" failures=\"2\"");
    }

    @Test
    void resumeBeginsAtTheLastFailureAndStillChecksTheEarlierStages() throws Exception {
        assertThat(start("--stage=la7", "--seed=7", "--", "false").waitFor()).isOne();
        assertThat(start("--resume", "--all", "--stage=qq0,la7,yz1", "--", "false").waitFor()).isOne();
        assertThat(read("output").lines().filter(line -> line.endsWith("FAILED")).map(line -> line.split(" +", -1)[1]))
                .containsExactly("la7", "yz1", "qq0");
        assertThat(read("output")).contains("3 failed, 0 not run (seed 7)");
    }

    @Test
    void aClassGetsARowPerStudentAndReadisGetsNoPoint() throws Exception {
        assertThat(start("--starter", "class/ada/project").waitFor()).isZero();
        Files.writeString(folder.resolve("class/ada/project/run.sh"),
                "touch log; exec '%s' Server.java \"$@\"".formatted(JAVA));
        zip("class/=bob.zip", "bob/run.sh", "exit 3");
        zip("class/eve.zip", "run.sh", "exec '%s' -XX:TieredStopAtLevel=1 -cp '%s' readis.server.Main server \"$@\""
                .formatted(JAVA, System.getProperty("java.class.path")));
        zip("class/mal.zip", "../../escaped", "");
        Files.writeString(folder.resolve("class/server.py"), "");

        // In a sandbox, Eve could not even start the Readis of this build.
        assertThat(start("--class=class", "--no-sandbox", "--jobs=2", "--stage=jm1", "--timeout=60", "--results=marks", "--",
                "sh", "run.sh").waitFor()).isOne();
        assertThat(read("marks/grades.csv")).containsSubsequence("student,score,max_score,stage_jm1,seed,status,notes",
                "\"'=bob\",,,,1,not graded", "\"ada\",1,1,1,1,graded", "\"eve\",0,1,0,1,refused",
                "\"mal\",,,,1,not graded,\"its zip has a path that leads outside",
                "\"server.py\",,,,1,not graded");
        assertThat(read("marks/cards/=bob/card.txt")).contains("exited with status 3");
        assertThat(folder.resolve("class/ada/project/log")).doesNotExist();
    }

    private void zip(String name, String entry, String content) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(folder.resolve(name)))) {
            zip.putNextEntry(new ZipEntry(entry));
            zip.write(content.getBytes(StandardCharsets.UTF_8));
        }
    }

    @Test
    void aCrashShowsItsStatusAndOutputAndAllContinues() throws Exception {
        assertThat(start("--all", "--stage", "qq0,la7", "--", "sh", "-c", "echo $((6 * 7))x >&2; exit 3").waitFor()).isOne();
        assertThat(read("output")).contains("exited with status 3", "42x", "2 failed");
    }

    @Test
    void aProgramThatOnlyPrintsIsStoppedWithItsChildren() throws Exception {
        assertThat(start("--all", "--timeout", "1", "--", "sh", "-c", "yes & echo $! >pid; wait").waitFor()).isOne();
        assertThat(read("output")).contains("did not listen", "0 passed, 1 failed").hasSizeLessThan(5000);
        awaitEndOfChild();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aDaemonIsStopped() throws Exception {
        assertThat(start("--", "sh", "-c", "setsid sh -c 'sleep 600 >&- 2>&- & echo $! >pid' & wait").waitFor()).isOne();
        assertThat(read("output")).contains("in the foreground");
        awaitEndOfChild();
    }

    @Test
    void terminatingTheCheckerStopsTheProgram() throws Exception {
        Process checker = startStubbornProgram();
        checker.destroy();
        await(() -> !checker.isAlive());
        assertThat(checker.waitFor()).isNotZero();
        assertThat(read("output")).contains("interrupted");
        awaitEndOfChild();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void killingTheCheckerStopsTheProgram() throws Exception {
        startStubbornProgram().destroyForcibly().waitFor();
        awaitEndOfChild();
    }

    private Process startStubbornProgram() throws IOException {
        Process checker = start("--timeout", "600", "--", "sh", "-c", "trap '' TERM; sleep 600 & echo $! >pid; wait");
        await(() -> Files.exists(folder.resolve("pid")) && read("pid").endsWith("\n"));
        return checker;
    }

    private void awaitEndOfChild() throws IOException {
        long pid = Long.parseLong(read("pid").strip());
        await(() -> ProcessHandle.of(pid).flatMap(child -> child.info().command()).isEmpty());
    }

    private Process start(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(JAVA, "-Xmx64m", "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + folder, "--enable-native-access=ALL-UNNAMED",
                "-cp", System.getProperty("java.class.path"), "readis.server.tools.ToolsMain", "check"));
        command.addAll(List.of(arguments));
        return Processes.start(new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile()));
    }

    private String read(String name) throws IOException {
        return Files.readString(folder.resolve(name));
    }
}
