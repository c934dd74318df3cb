package readis.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import readis.site.Program;

/// Writes the whole of TinyRedis into a folder, as `printed` without the tasks and as `solved` with them. `.ci/run` gives
/// both to the exercise kit's `WeeksCheck`.
final class TinyVersions {

    private TinyVersions() {
    }

    public static void main(String[] arguments) throws IOException {
        Path folder = Files.createDirectories(Path.of(arguments[0]));
        Program.complete(TinyProgram.BOOK).write(folder.resolve("printed"));
        YourTurnTask.allSolved(folder).write(folder.resolve("solved"));
    }
}
