package readis.kit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import readis.build.Processes;
import readis.kit.Weeks.Row;

/// `grade --week` passes every week for the reference solutions, and fails it for untouched work. The first syllabus is
/// graded in a clone, as its workflow does, and the others in a handout.
///
/// Like [HandoutCheck], it is a program that calls `./readis`. Its argument is a folder that it may write to, with two
/// versions of TinyRedis in it: `printed` and `solved`.
record WeeksCheck(Course course, Path work) {

    private static final int JOBS = 2;

    private record Run(int status, String output) {
    }

    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        System.exit(new WeeksCheck(Course.here(), Path.of(arguments[0])).passes() ? 0 : 1);
    }

    private boolean passes() throws IOException, InterruptedException, ExecutionException {
        Path zip = work.resolve("handout.zip");
        System.out.print(grade(course.root(), "--handout=" + zip).output());
        List<Callable<Boolean>> checks = new ArrayList<>(checks(zip, true));
        checks.addAll(checks(zip, false));
        boolean passed = true;
        try (ExecutorService workers = Executors.newFixedThreadPool(JOBS)) {
            for (Future<Boolean> check : workers.invokeAll(checks)) {
                passed &= check.get();
            }
        }
        return passed;
    }

    private List<Callable<Boolean>> checks(Path zip, boolean isSolved) throws IOException {
        Path clone = prepare(StudentRepository.cloneOf(course, Files.createTempDirectory(work, "a clone")), isSolved);
        Path handout = prepare(StudentRepository.unpack(course, zip, Files.createTempDirectory(work, "CS 440")), isSolved);
        List<Row> rows = Weeks.read(course).rows();
        return rows.stream().map(WeeksCheck::week).distinct().<Callable<Boolean>>map(name -> () -> {
            List<Row> week = rows.stream().filter(row -> week(row).equals(name)).toList();
            String results = "--results=" + Files.createTempDirectory(work, "cards");
            Run run = week.getFirst().syllabus().equals(rows.getFirst().syllabus())
                    ? grade(course.root(), "--week=" + name, results, "--submission=" + clone)
                    : grade(handout, "--week=" + name, results);
            return report(name, run, week.stream().mapToInt(row -> row.maximum().intValueExact()).sum(), isSolved);
        }).toList();
    }

    private static String week(Row row) {
        return row.syllabus() + " " + row.week();
    }

    private Path prepare(StudentRepository repository, boolean isSolved) throws IOException {
        StudentRepository.copy(work.resolve(isSolved ? "solved" : "printed"), repository.root().resolve(CourseCopy.TINY));
        if (isSolved) {
            course.exercises().stream().filter(Exercise::isOnTinyRedis).forEach(repository::solveInTiny);
            course.exercises().stream().filter(exercise -> !exercise.isOnTinyRedis()).forEach(repository::solve);
        }
        return repository.root();
    }

    /// Untouched work must fail because of its tasks, and not because it is not found or does not compile.
    private static boolean report(String week, Run run, int maximum, boolean isSolved) {
        String total = "%s / %s".formatted(isSolved ? maximum : 0, maximum);
        boolean hasTotal = run.output().lines().anyMatch(line -> line.startsWith("Week ") && line.endsWith(" " + total));
        boolean isGraded = run.output().lines().filter(line -> line.startsWith(" X  "))
                .noneMatch(line -> line.matches(".*  (missing|not graded|does not compile)"));
        boolean holds = run.status() == (isSolved ? 0 : 1) && hasTotal && isGraded;
        System.out.printf("%-7s %s: %s work gets %s%n%s", holds ? "ok" : "FAILED", week, isSolved ? "solved" : "untouched",
                total, holds ? "" : run.output().indent(8));
        return holds;
    }

    private static Run grade(Path root, String... options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("sh", "readis", "grade"));
        command.addAll(List.of(options));
        ProcessBuilder builder = StudentClasses.isolated(command).directory(root.toFile()).redirectErrorStream(true);
        builder.environment().remove("GITHUB_STEP_SUMMARY");
        builder.environment().put("READIS_GRADE_PATIENCE", "2");
        Processes.Exit grader = Processes.run(Duration.ofHours(2), builder);
        return new Run(grader.status(), grader.output());
    }
}
