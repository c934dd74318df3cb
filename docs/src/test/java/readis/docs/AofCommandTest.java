package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import readis.protocol.Reply;
import readis.server.TestServer;
import readis.server.WireClient;
import readis.server.aof.AofCommand;

/// `./readis aof`, and what the chapter shows of it.
class AofCommandTest {

    @TempDir
    private Path directory;
    private Path log;
    private final ByteArrayOutputStream shown = new ByteArrayOutputStream();
    private final ByteArrayOutputStream complaints = new ByteArrayOutputStream();

    @BeforeEach
    void write() {
        log = directory.resolve("appendonlydir/appendonly.aof.1.incr.aof");
        try (TestServer server = TestServer.start("--appendonly", "yes", "--dir", directory.toString());
                WireClient client = server.connect()) {
            await(() -> client.call("INFO persistence").toString().contains("aof_enabled:1"));
            client.call("SET greeting hello");
            for (String line : new String[] {"SET k v EX 10", "MULTI", "INCR hits", "SELECT 3", "INCR hits", "EXEC"}) {
                client.call(line);
            }
        }
    }

    private int run(String file) {
        return new CommandLine(new AofCommand(print(shown), print(complaints))).execute(file);
    }

    private static PrintStream print(ByteArrayOutputStream to) {
        return new PrintStream(to, true, StandardCharsets.UTF_8);
    }

    @Test
    void usage() {
        assertThat(run(log.toString())).isZero();
        assertThat(shown.toString()).contains("[0] SET greeting hello", "  [3] INCR hits");
    }

    @Test
    void aMissingFileIsAnsweredWithTheAofFilesOfItsFolder() throws IOException {
        Path gone = log.resolveSibling("appendonly.aof.7.incr.aof");
        Files.createFile(log.resolveSibling("notes.txt"));
        assertThat(run(gone.toString())).isOne();
        assertThat(complaints.toString(StandardCharsets.UTF_8).lines()).containsExactly("aof: there is no " + gone,
                "The AOF files in that folder are:", "  " + log.resolveSibling("appendonly.aof.1.base.rdb"), "  " + log,
                "  " + log.resolveSibling("appendonly.aof.manifest"));
    }

    @Test
    void theChapterShowsWhatItPrints() throws IOException {
        Files.write(log, "*2\r\n$4\r\nIN".getBytes(StandardCharsets.US_ASCII), StandardOpenOption.APPEND);
        assertThat(run(log.toString())).isOne();
        Page.Fence fence = Page.read(Repository.here().docs().resolve("07-persistence.md")).fences().stream()
                .filter(candidate -> candidate.info().equals("aof")).findFirst().orElseThrow();
        assertThat(shown.toString().lines()).containsExactlyElementsOf(fence.text().lines().toList());
    }

    @Test
    void whatIsNoLogIsShownAsFarAsItGoes() throws IOException {
        byte[] bytes = Files.readAllBytes(log);
        bytes["*2..$6..SELECT..$1..0..".length()] = 'x';
        Files.write(log, bytes);
        assertThat(run(log.toString())).isOne();
        assertThat(shown.toString()).contains("database 0").contains("corrupt: expected '*', got 'x'");
        assertThat(run(directory.resolve("nothing").toString())).isOne();
        assertThat(complaints.toString()).startsWith("aof: there is no ");
    }

    private int fix(Path file, String answer) {
        InputStream answers = new ByteArrayInputStream(answer.getBytes(StandardCharsets.US_ASCII));
        return new CommandLine(new AofCommand(print(shown), print(complaints), answers)).execute(file.toString(), "--fix");
    }

    private Reply keysAfterStart() {
        try (TestServer server = TestServer.start("--appendonly", "yes", "--dir", directory.toString());
                WireClient client = server.connect()) {
            await(() -> !client.call("INFO persistence").toString().contains("loading:1"));
            return client.call("DBSIZE");
        }
    }

    /// After a power cut a file may have its length already, and zeros where its last bytes should be.
    @Test
    void whatIsDamagedIsCutOffAndKept() throws IOException {
        byte[] whole = Files.readAllBytes(log);
        Files.write(log, "*1\r\n$5\r\nMULTI\r\n*2\r\n\0\0\0\0".getBytes(StandardCharsets.US_ASCII),
                StandardOpenOption.APPEND);
        byte[] damaged = Files.readAllBytes(log);
        assertThat(fix(log, "\n")).isOne();
        assertThat(log).hasBinaryContent(damaged);
        assertThat(fix(log.resolveSibling("appendonly.aof.manifest"), "y\n")).isZero();
        assertThat(shown.toString()).contains("MULTI", "corrupt: expected '$', got '\\x00'",
                "The last %s of %s bytes would be cut off.".formatted(damaged.length - whole.length, damaged.length));
        assertThat(log).hasBinaryContent(whole);
        assertThat(log.resolveSibling(log.getFileName() + ".backup")).hasBinaryContent(damaged);
        assertThat(fix(log, "")).isZero();
        assertThat(shown.toString()).endsWith("The file is intact: there is nothing to fix." + System.lineSeparator());
        assertThat(keysAfterStart()).isEqualTo(Reply.integer(3));
    }

    @Test
    void aSnapshotCannotBeCut() {
        assertThat(fix(directory.resolve("appendonlydir/appendonly.aof.1.base.rdb"), "y\n")).isOne();
        assertThat(complaints.toString()).contains("is an RDB");
    }

    @Test
    void manifestsAndBasesAreShown() {
        assertThat(run(directory.resolve("appendonlydir/appendonly.aof.manifest").toString())).isZero();
        assertThat(shown.toString()).contains("appendonly.aof.1.incr.aof: incremental file, sequence 1");
        shown.reset();
        assertThat(run(directory.resolve("appendonlydir/appendonly.aof.1.base.rdb").toString())).isZero();
        assertThat(shown.toString()).contains("magic").contains("checksum, valid");
    }
}
