package readis.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import readis.site.Program;
import readis.site.Project;

/// A task that a chapter leaves to the reader.
///
/// @param id the ID of its stage
/// @param page the chapter, relative to the project
/// @param specification the behaviour that the chapter states
record YourTurnTask(String id, Path page, String specification) {

    /// No page links this folder and it has no Markdown files, so neither the site nor a handout includes it.
    static final Path SOLUTIONS = Path.of("docs/src/test/resources/your-turn");

    private static final Pattern TASK = Pattern.compile("(?ms)^### Task (yt\\d\\d): [^\n]*\n\n(.*?)\n\nAllow about ");
    private static final Path CONTENTS = Path.of("docs/README.md");

    /// In reading order.
    static List<YourTurnTask> all() {
        return Program.chapters(TinyProgram.BOOK).stream().flatMap(page -> TASK.matcher(read(page)).results()
                .map(found -> new YourTurnTask(found.group(1), page, found.group(2)))).toList();
    }

    /// Writes the chapters into `folder`, each followed by the listings that solve those of its tasks that are `done`.
    static Project bookWithSolutions(List<YourTurnTask> done, Path folder) throws IOException {
        Files.createDirectories(folder.resolve(CONTENTS).getParent());
        Files.writeString(folder.resolve(CONTENTS), read(CONTENTS));
        for (Path page : Program.chapters(TinyProgram.BOOK)) {
            StringBuilder text = new StringBuilder(read(page));
            done.stream().filter(task -> task.page.equals(page))
                    .forEach(task -> text.append('\n').append(read(SOLUTIONS.resolve(task.id + ".txt"))));
            Files.writeString(folder.resolve(page), text);
        }
        return new Project(folder);
    }

    /// The program of a reader who joins at the task's chapter, and does only this task.
    ///
    /// @param folder gets a new subfolder
    Program solvedAlone(Path folder) throws IOException {
        Project book = bookWithSolutions(List.of(this), Files.createTempDirectory(folder, id));
        return Program.before(book, page, Integer.MAX_VALUE);
    }

    static String read(Path file) {
        return Repository.read(TinyProgram.BOOK.root().resolve(file));
    }
}
