package readis.build;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// The folder from which `testing/summary/FailureSummary.java` prints the end of Maven's output.
public final class BuildSummary {

    private static final String FOLDER = System.getProperty("readis.failures", "");

    private BuildSummary() {
    }

    /// False in an IDE, in the grader, and in a build without the root module. There, tests print for themselves.
    public static boolean isPrinted() {
        return !FOLDER.isEmpty();
    }

    /// The folder of the module under test, from the repository's root, as `./readis test` takes it.
    public static String module() {
        Path root = Path.of(FOLDER).getParent().getParent();
        return root.relativize(Path.of(System.getProperty("basedir"))).toString().replace(File.separatorChar, '/');
    }

    /// Has `line` printed once, however many modules report it.
    static void note(String line) {
        if (isPrinted()) {
            write(Integer.toHexString(line.hashCode()) + ".note", line);
        } else {
            System.out.println(line);
        }
    }

    /// Creates an empty file in the folder, unless it exists. Of several JVMs that try, only one succeeds.
    public static boolean reserve(String name) {
        try {
            return Files.createDirectories(Path.of(FOLDER)).resolve(name).toFile().createNewFile();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /// Writes a file into the folder. `text` may hold a generated string that is not valid Unicode.
    public static void write(String name, String text) {
        try {
            Files.write(Files.createDirectories(Path.of(FOLDER)).resolve(name), text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
