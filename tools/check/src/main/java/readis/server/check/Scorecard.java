package readis.server.check;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.report.Report;

/// The results of the chosen stages. Each stage is worth one point, and one that has not run earns none.
final class Scorecard {

    private static final String REFUSAL = "The program is Redis, Valkey or Readis, or passes requests on to one of them, "
            + "so no stage earns a point. Submit a server of your own.";

    /// How [Target] says that it could never connect, and what the program printed.
    private static final Pattern NO_START = Pattern.compile("(?ms)^The program (?<how>ended before it accepted a connection|"
            + "did not listen) on (?:.*?^The program's recent output:\n(?<output>.*))?");

    private final List<Stage> stages;
    private final Map<String, Report.Item> items = new LinkedHashMap<>();
    private final Checker checker;
    private final Optional<Build> build;
    private final List<String> command;
    private Optional<Workspace> workspace = Optional.empty();
    private List<String> sourceNotes = List.of();
    private final List<String> startFailures = new ArrayList<>();
    private String firstFailure = "";
    private Optional<LastFailure> failure = Optional.empty();
    private int finished;
    private boolean isRefused;
    private Optional<String> compileErrors = Optional.empty();

    Scorecard(List<Stage> stages, Checker checker, Optional<Build> build, List<String> command) {
        this.stages = stages;
        this.checker = checker;
        this.build = build;
        this.command = command;
        stages.forEach(stage -> put(stage, false, "Not run: the check stopped at an earlier stage.", 0));
    }

    Optional<Build> build() {
        return build;
    }

    void failToCompile(String errors) {
        compileErrors = Optional.of(errors);
        stages.forEach(stage -> put(stage, false, "Not run: the program does not compile.", 0));
    }

    /// For the class's CSV.
    String status() {
        if (compileErrors.isPresent()) {
            return "compile error";
        }
        return isRefused ? "refused" : finished < items.size() || startFailure().isPresent() ? "stopped" : "graded";
    }

    /// Why the program never accepted a connection in any stage, with what it printed about that.
    Optional<String> startFailure() {
        return startFailures.size() == finished ? startFailures.stream().findFirst() : Optional.empty();
    }

    /// @param sources the notes on its Java files
    void describe(Workspace submitted, List<String> sources) {
        workspace = Optional.of(submitted);
        sourceNotes = sources;
    }

    /// What the student should know about the submitted files.
    List<String> notes() {
        List<String> notes = new ArrayList<>(workspace.map(Workspace::notes).orElse(List.of()));
        notes.addAll(sourceNotes);
        if (items.values().stream().noneMatch(Report.Item::passed)) {
            workspace.map(Workspace::missing).filter(files -> !files.isEmpty())
                    .ifPresent(files -> notes.addFirst("The submission has no " + String.join(" and no ", files) + "."));
        }
        return notes;
    }

    void pass(Stage stage, long millis) {
        finished++;
        put(stage, true, "", millis);
    }

    /// Takes away all points, because the program is not the student's work.
    void refuse() {
        isRefused = true;
        stages.forEach(stage -> put(stage, false, REFUSAL, 0));
    }

    boolean isRefused() {
        return isRefused;
    }

    /// Returns the explanation: the task, what happened, and what to read.
    String fail(Stage stage, String problem, long millis) {
        StringBuilder text = new StringBuilder(stage.specification() + "\n\n" + problem + "\n");
        text.append("Stage:   %s, or readis check --show %s\n".formatted(stage.track().page(), stage.id()));
        text.append("Read:    " + String.join(", ", stage.chapters()) + "\n");
        stage.code().forEach(code -> text.append("Compare: " + code + "\n"));
        long seconds = checker.timeout().toSeconds();
        text.append("Repeat:  readis check --stage %s --seed %s%s%s -- %s\n".formatted(stage.id(), checker.seed(),
                seconds == CheckCommand.DEFAULT_TIMEOUT_SECONDS ? "" : " --timeout " + seconds,
                build.map(used -> " --build " + quote(used.command())).orElse(""),
                command.stream().map(Scorecard::quote).collect(Collectors.joining(" "))));
        finished++;
        Matcher start = NO_START.matcher(problem);
        if (start.find()) {
            startFailures.add("The program does not start: " + (start.group("output") == null
                    ? "it printed nothing, and " + start.group("how") + "." : firstError(start.group("output"))));
        }
        put(stage, false, text.toString(), millis);
        if (firstFailure.isEmpty()) {
            firstFailure = "\n" + stage.name() + "\n\n" + text;
            failure = Optional.of(new LastFailure(stage.id(), checker.seed()));
        }
        return text.toString();
    }

    private void put(Stage stage, boolean passed, String output, long millis) {
        List<String> tags = List.of(stage.track().name());
        items.put(stage.id(), new Report.Item(stage.id(), stage.title(), 1, passed, tags, output, false, millis));
    }

    /// Quotes a word for the shell.
    static String quote(String word) {
        return word.matches("[\\w./=:,@+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    boolean allPassed() {
        return items.values().stream().allMatch(Report.Item::passed);
    }

    /// The first stage that failed.
    Optional<LastFailure> failure() {
        return failure;
    }

    String summary() {
        if (isRefused) {
            return REFUSAL;
        }
        if (compileErrors.isPresent()) {
            return "The program does not compile: " + firstError(compileErrors.get());
        }
        long passed = items.values().stream().filter(Report.Item::passed).count();
        return "%s passed, %s failed, %s not run (seed %s).".formatted(
                passed, finished - passed, items.size() - finished, checker.seed());
    }

    private static String firstError(String errors) {
        // The JVM's first line, such as `Error: LinkageError occurred`, leaves the cause to the next.
        return Stream.of("[^\"]*java\\.lang\\.\\w+: .*", "(?i).*\\berror\\b.*", ".*\\S.*")
                .flatMap(pattern -> errors.lines().filter(line -> line.matches(pattern))).findFirst().orElse("").strip();
    }

    /// The notes, and then `ending`.
    String notice(String ending) {
        return "\n" + notes().stream().map(note -> note + "\n").collect(Collectors.joining()) + ending;
    }

    Report report() {
        String ending = compileErrors.map(errors -> "The program does not compile:\n\n" + errors.indent(2))
                .orElse(summary() + "\n");
        return new Report("readis check", "Build your own Redis", "stage", List.copyOf(items.values()), notice(ending),
                firstFailure);
    }
}
