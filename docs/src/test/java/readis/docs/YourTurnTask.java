package readis.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import readis.server.check.OneStage;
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

    /// What a reader changes in an earlier solution when values stop being strings, which begins at [#ANY_TYPE_STEP].
    private static final Path ADAPTATIONS = SOLUTIONS.resolve("any-type");
    private static final String ANY_TYPE_STEP = "### Step 1: values of any type";
    private static final Pattern TASK = Pattern.compile("(?ms)^### Task (yt\\d\\d): [^\n]*\n\n(.*?)\n\nAllow about ");
    private static final Path CONTENTS = Path.of("docs/README.md");

    /// In reading order.
    static List<YourTurnTask> all() {
        return Program.chapters(TinyProgram.BOOK).stream().flatMap(page -> TASK.matcher(read(page)).results()
                .map(found -> new YourTurnTask(found.group(1), page, found.group(2)))).toList();
    }

    /// Whether the reader returns to it after the other chapters.
    boolean isDeferred() {
        return OneStage.DEFERRED_TASKS.contains(id);
    }

    /// The reference TinyRedis: every listing and every task's solution, including lists and sorted sets.
    ///
    /// @param folder gets a new subfolder
    static Program allSolved(Path folder) throws IOException {
        return Program.complete(bookWithSolutions(all(), Files.createTempDirectory(folder, "book")));
    }

    /// Writes the chapters into `folder`, with the listings that solve those of their tasks that are `done`.
    static Project bookWithSolutions(List<YourTurnTask> done, Path folder) throws IOException {
        Files.createDirectories(folder.resolve(CONTENTS).getParent());
        Files.writeString(folder.resolve(CONTENTS), read(CONTENTS));
        for (Path page : Program.chapters(TinyProgram.BOOK)) {
            String text = read(page);
            for (YourTurnTask task : done) {
                text = task.adaptIn(task.page.equals(page) ? task.solveIn(text) : text);
            }
            Files.writeString(folder.resolve(page), text);
        }
        return new Project(folder);
    }

    /// A deferred task's solution goes above its heading, which keeps it inside the deferred section.
    private String solveIn(String chapter) {
        String solution = read(SOLUTIONS.resolve(id + ".txt"));
        String heading = "### Task " + id;
        return isDeferred() ? chapter.replace(heading, solution + heading) : chapter + "\n" + solution;
    }

    private String adaptIn(String chapter) {
        Path changes = ADAPTATIONS.resolve(id + ".txt");
        return Files.exists(TinyProgram.BOOK.root().resolve(changes))
                ? chapter.replace(ANY_TYPE_STEP, read(changes) + ANY_TYPE_STEP) : chapter;
    }

    /// The program of a reader who joins at the task's chapter, and does only this task.
    ///
    /// @param folder gets a new subfolder
    Program solvedAlone(Path folder) throws IOException {
        return programIn(bookWithSolutions(List.of(this), Files.createTempDirectory(folder, id)));
    }

    /// The program as far as this task, with the solution if the book has one.
    Program programIn(Project book) {
        return isDeferred() ? Program.asOf(book, id) : Program.before(book, page, Integer.MAX_VALUE);
    }

    static String read(Path file) {
        return Repository.read(TinyProgram.BOOK.root().resolve(file));
    }
}
