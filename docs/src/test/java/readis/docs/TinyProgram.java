package readis.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import readis.site.Program;
import readis.site.Project;

/// One version of the book's TinyRedis, compiled so that it starts quickly.
///
/// @param folder holds its source and class files
record TinyProgram(Path folder) {

    static final Project BOOK = new Project(Repository.here().root());
    static final List<String> JAVA = List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

    static TinyProgram finished(Path folder) throws IOException {
        return compile(Program.asOf(BOOK, "09"), folder);
    }

    /// Compiles against the JDK alone, and so leaves out the subfolders, as the book's command does.
    static TinyProgram compile(Program program, Path folder) throws IOException {
        program.write(folder);
        Stream<String> options = Stream.of("-Xlint:all,-serial", "-Werror", "-proc:none", "-cp", folder.toString());
        Stream<String> files = program.sources().keySet().stream().filter(name -> !name.contains("/"))
                .map(name -> folder.resolve(name).toString());
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, messages, messages,
                Stream.concat(options, files).toArray(String[]::new));
        assertThat(status).as(messages.toString(UTF_8)).isZero();
        return new TinyProgram(folder);
    }

    /// Copies the program into a new subfolder of `parent`, and compiles only the file that is replaced.
    ///
    /// @return empty if it does not compile
    Optional<TinyProgram> with(String file, String source, Path parent) throws IOException {
        Path copy = Files.createTempDirectory(parent, "changed");
        try (Stream<Path> files = Files.list(folder)) {
            for (Path original : files.filter(Files::isRegularFile).toList()) {
                Files.copy(original, copy.resolve(original.getFileName()));
            }
        }
        int status = ToolProvider.getSystemJavaCompiler().run(null, null, OutputStream.nullOutputStream(), "-proc:none",
                "-sourcepath", "", "-cp", copy.toString(), Files.writeString(copy.resolve(file), source).toString());
        return status == 0 ? Optional.of(new TinyProgram(copy)) : Optional.empty();
    }

    /// Like [#with], for a text that occurs once in a class, and a replacement that compiles.
    TinyProgram replacing(String type, String text, String replacement, Path parent) throws IOException {
        String source = Files.readString(folder.resolve(type + ".java"));
        assertThat(source).containsOnlyOnce(text);
        return with(type + ".java", source.replace(text, replacement), parent)
                .orElseThrow(() -> new AssertionError("does not compile: " + replacement));
    }

    /// What stands for `java -cp tiny/classes TinyRedis`.
    List<String> command() {
        return command(List.of());
    }

    List<String> command(List<String> javaOptions) {
        return Stream.of(JAVA, javaOptions, List.of("-cp", folder.toString(), "TinyRedis")).flatMap(List::stream).toList();
    }
}
