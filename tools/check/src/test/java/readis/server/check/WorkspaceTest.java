package readis.server.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import readis.report.Student;

/// Where a student's program is found, and in what state it is run.
class WorkspaceTest {

    @TempDir
    private Path submission;
    @TempDir
    private Path copies;

    private void submit(String name, String text) throws IOException {
        Files.createDirectories(submission.resolve(name).getParent());
        Files.writeString(submission.resolve(name), text);
    }

    private void zip(String name, String entry) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(submission.resolve(name)))) {
            zip.putNextEntry(new ZipEntry(entry));
            zip.write("zipped".getBytes(StandardCharsets.UTF_8));
        }
    }

    private Workspace workspace(String... command) throws IOException {
        return Workspace.create(Student.of(submission), Files.createTempDirectory(copies, "copy"), List.of(command));
    }

    @Test
    void usage() throws IOException {
        submit("project/run.sh", "mine");
        submit("report.pdf", "");
        Workspace workspace = workspace("sh", "run.sh");
        assertThat(workspace.folder().resolve("run.sh")).hasContent("mine");
        assertThat(workspace.notes()).containsExactly("Ignored report.pdf: the command ran in project/.");
        assertThat(workspace("make", "run").folder().resolve("run.sh")).exists();
        assertThat(workspace("sh", "-c", "cd project && sh run.sh").folder().resolve("project")).isDirectory();
    }

    @Test
    void aZipIsOpenedOnlyIfTheProgramIsNotBesideIt() throws IOException {
        zip("project.zip", "a\\b\\run.sh");
        submit("notes.txt", "");
        assertThat(workspace("./run.sh").folder().resolve("run.sh")).hasContent("zipped");
        assertThat(workspace("make").folder().resolve("run.sh")).hasContent("zipped");
        submit("run.sh", "loose");
        assertThat(workspace("./run.sh").folder().resolve("run.sh")).hasContent("loose");
        assertThat(workspace("./run.sh").notes()).singleElement().asString().startsWith("Ignored project.zip");
        assertThat(workspace("sh", "-c", "make && ./server").folder().resolve("project.zip")).isRegularFile();
    }

    @Test
    void ofACloneOnlyTheStudentsTinyRedisIsRun() throws IOException {
        submit("readis/exercises/grade", "");
        submit("readis/docs/examples/TinyRedis.java", "the book's");
        assertThat(workspace("java", "TinyRedis.java").missing()).containsExactly("TinyRedis.java");
        submit("readis/tiny-old/TinyRedis.java", "old");
        assertThat(workspace("java", "TinyRedis.java").folder().resolve("TinyRedis.java")).hasContent("old");
        submit("readis/tiny/TinyRedis.java", "mine");
        assertThat(workspace("java", "TinyRedis.java").folder().resolve("TinyRedis.java")).hasContent("mine");
        assertThat(workspace("java", "TinyRedis.java").notes()).isEmpty();
    }

    @Test
    void workBesideACloneIsNotHiddenByItsTiny() throws IOException {
        submit("readis/exercises/grade", "");
        submit("readis/tiny/TinyRedis.java", "the book's");
        submit("tiny/TinyRedis.java", "mine");
        Workspace workspace = workspace("java", "TinyRedis.java");
        assertThat(workspace.folder().resolve("TinyRedis.java")).hasContent("mine");
        assertThat(workspace.notes()).anyMatch(note -> note.startsWith("Ignored readis/tiny/TinyRedis.java"));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a link needs a privilege")
    void noLinkLeadsOutOfTheCopy() throws IOException {
        submit("run.sh", "mine");
        Path secret = Files.writeString(copies.resolve("secret"), "");
        Files.createSymbolicLink(submission.resolve("inside"), Path.of("run.sh"));
        Files.createSymbolicLink(submission.resolve("absolute"), secret);
        Files.createSymbolicLink(submission.resolve("relative"), Path.of("../secret"));
        Files.createSymbolicLink(submission.resolve("here"), Path.of("."));
        Files.createSymbolicLink(submission.resolve("chained"), Path.of("here/../secret"));
        Workspace workspace = workspace("sh", "run.sh");
        assertThat(workspace.folder().resolve("inside")).hasContent("mine");
        assertThat(List.of("absolute", "relative", "chained"))
                .noneMatch(name -> Files.exists(workspace.folder().resolve(name)));
        assertThat(workspace.notes()).singleElement().asString().startsWith("Ignored absolute, relative");
    }

    @Test
    void scriptsFromWindowsRun() throws IOException {
        submit("run.sh", "\uFEFFexec ./server\r\n");
        submit("server", "#!/bin/sh\r\ntrue\r\n");
        submit("reply.resp", "+OK\r\n");
        Files.writeString(submission.resolve("build.sh"), "\uFEFFmake\r\n", StandardCharsets.UTF_16LE);
        Path folder = workspace("./run.sh").folder();
        assertThat(Files.readString(folder.resolve("run.sh"))).isEqualTo("exec ./server\n");
        assertThat(Files.readString(folder.resolve("build.sh"))).isEqualTo("make\n");
        assertThat(Files.readString(folder.resolve("server"))).doesNotContain("\r");
        assertThat(Files.readString(folder.resolve("reply.resp"))).endsWith("\r\n");
        assertThat(folder.resolve("server").toFile().canExecute()).isTrue();
    }

    @Test
    void theCheckerDoesNotGuessBetweenTwoProjects() throws IOException {
        submit("old/run.sh", "");
        submit("new/run.sh", "");
        assertThatThrownBy(() -> workspace("sh", "run.sh")).hasMessageContaining("both new/run.sh and old/run.sh");
        assertThat(workspace("sh", "start.sh").missing()).containsExactly("start.sh");
    }
}
