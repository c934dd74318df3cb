package readis.docs;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/// Compiles the reference solution of each task once, and reads the tables of changes to them.
final class SolvedTasks {

    private final Path folder;
    private final Map<String, TinyProgram> compiled = new HashMap<>();

    SolvedTasks(Path folder) {
        this.folder = folder;
    }

    static YourTurnTask task(String id) {
        return YourTurnTask.all().stream().filter(task -> task.id().equals(id)).findFirst().orElseThrow();
    }

    /// The cells of a table such as `wrong.txt`.
    static Stream<String[]> rows(String file) {
        return YourTurnTask.read(YourTurnTask.SOLUTIONS.resolve(file)).lines().filter(line -> line.startsWith("yt"))
                .map(line -> line.split(" \\| ", -1));
    }

    /// The program at the end of the task's chapter, with no other task solved.
    TinyProgram alone(String id) throws IOException {
        if (!compiled.containsKey(id)) {
            compiled.put(id, TinyProgram.compile(task(id).solvedAlone(folder), folder.resolve(id)));
        }
        return compiled.get(id);
    }
}
