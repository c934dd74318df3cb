package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import readis.course.Assignment;
import readis.site.Program;
import readis.site.Project;

/// `weeks.md` grades what the syllabuses set, and a student who follows one gets every week's maximum for TinyRedis.
/// The exercise kit's `WeeklyExercisesTest` does the same for the exercises.
class WeeklyStagesTest {

    private static final Path CONTENTS = Path.of("docs/README.md");
    private static final Path SYLLABUSES = Path.of("docs/course/syllabuses.md");
    private static final Pattern EXERCISE = Pattern.compile("\\b(\\d\\d[a-z])\\b(?:, tasks? (\\d)(?: (?:to|and) (\\d))?)?");

    @TempDir
    private Path folder;

    @Test
    void eachWeekGradesWhatTheSyllabusSets() throws IOException {
        List<Assignment> rows = Assignment.in(TinyProgram.BOOK.root());
        for (String syllabus : List.of("The course", "A distributed-systems course")) {
            List<String> graded = rows.stream().filter(row -> row.syllabus().equals(syllabus))
                    .flatMap(row -> names(row).map(name -> "week " + row.week() + ": " + name)).toList();
            List<String> set = new ArrayList<>();
            weeks(syllabus).forEach((week, row) -> workIn(row).forEach(name -> set.add("week " + week + ": " + name)));
            assertThat(graded).as(syllabus).containsExactlyInAnyOrderElementsOf(set);
        }
    }

    @Test
    void theCourseSetsEveryStageOfYourTurn() {
        List<String> stages = found("(?m)^## (yt\\d\\d) ", YourTurnTask.read(Path.of("docs/stages/your-turn.md"))).toList();
        assertThat(weeks("The course").values().stream().flatMap(WeeklyStagesTest::workIn)).containsAll(stages);
    }

    static Stream<Assignment> assignments() throws IOException {
        return Assignment.in(TinyProgram.BOOK.root()).stream().filter(row -> row.program().equals("check"));
    }

    @ParameterizedTest
    @MethodSource("assignments")
    @Tag("ci")
    @Tag("slow")
    void onlyTheWorkOfThatWeekGetsTheMaximum(Assignment row) throws IOException, InterruptedException {
        row.assertMaximumOnlyFor(program(row.syllabus(), row.week()), program(row.syllabus(), row.week() - 1), folder);
    }

    /// TinyRedis at the end of a week, with the listings applied in the syllabus's order. Week 0 has only those of week 1.
    private Map<String, String> program(String syllabus, int week) throws IOException {
        List<Path> chapters = Program.chapters(TinyProgram.BOOK);
        SequencedSet<Path> pages = new LinkedHashSet<>();
        found("book --program (\\d\\d)", section(syllabus)).forEach(start ->
                chapters.stream().takeWhile(page -> !page.getFileName().toString().startsWith(start)).forEach(pages::add));
        weeks(syllabus).headMap(Math.max(1, week), true).values().stream().flatMap(row -> found("]\\(([^)#]+)\\)", row))
                .map(SYLLABUSES::resolveSibling).map(Path::normalize).filter(chapters::contains).forEach(pages::add);

        List<String> done = weeks(syllabus).headMap(week, true).values().stream().flatMap(WeeklyStagesTest::workIn).toList();
        List<YourTurnTask> tasks = YourTurnTask.all().stream().filter(task -> done.contains(task.id())).toList();
        Project book = YourTurnTask.bookWithSolutions(tasks, folder.resolve("book" + week));
        Files.writeString(book.root().resolve(CONTENTS), pages.stream().map(page -> "| [-](" + page.getFileName() + ") |\n")
                .collect(Collectors.joining("", "| chapter |\n|---|\n", "")));
        boolean hasReturned = tasks.stream().anyMatch(YourTurnTask::isDeferred);
        return (hasReturned ? Program.complete(book) : Program.before(book, pages.getLast(), Integer.MAX_VALUE)).sources();
    }

    private static String section(String syllabus) {
        return found("(?ms)^#+ " + syllabus + "\n(.*?)(?:^#|\\z)", YourTurnTask.read(SYLLABUSES)).findFirst()
                .orElseThrow();
    }

    /// The rows of a syllabus.
    private static NavigableMap<Integer, String> weeks(String syllabus) {
        NavigableMap<Integer, String> rows = new TreeMap<>();
        Pattern.compile("(?m)^\\| (\\d+) \\|(.*)").matcher(section(syllabus)).results()
                .forEach(row -> rows.put(Integer.valueOf(row.group(1)), row.group(2)));
        return rows;
    }

    /// The stages, tracks and exercises in a row of a syllabus, named as in [#names].
    private static Stream<String> workIn(String row) {
        String text = row.replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1");
        return Stream.of(found("\\b(yt\\d\\d)\\b", text), found("the track ([\\w-]+)", text),
                EXERCISE.matcher(text).results().map(WeeklyStagesTest::selection)).flatMap(names -> names);
    }

    private static String selection(MatchResult exercise) {
        return exercise.group(1) + (exercise.group(2) == null ? "" : " --task " + exercise.group(2))
                + (exercise.group(3) == null ? "" : "-" + exercise.group(3));
    }

    /// Such as `yt03`, `lists` or `07a --task 1-3`.
    private static Stream<String> names(Assignment row) {
        return Stream.of(row.selection().replaceFirst("^--(stage|track) ", "").split(",", -1));
    }

    private static Stream<String> found(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().map(result -> result.group(1));
    }
}
