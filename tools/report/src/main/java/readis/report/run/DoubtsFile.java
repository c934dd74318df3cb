package readis.report.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import readis.report.run.GradeSheet.Line;

/// `doubts.json`, and its conversion to and from a [DoubtHistory]. The components' names are the file's keys.
record DoubtsFile(List<Entry> listed, Map<String, String> teams, Map<String, HiddenTask> tasks) {

    private static final DoubtsFile NONE = new DoubtsFile(List.of(), Map.of(), Map.of());
    /// The `decision` of a `--settle` without a mark.
    private static final String WITHOUT_MARK = "";

    enum StoredKind {
        NO_MARK, OUTDATED
    }

    /// One [Doubt]. A key that the file lacks is null.
    ///
    /// @param reason null in the files of older releases, until [OlderDoubts] has completed them
    /// @param candidateFor null unless it is a [Doubt.Candidate]
    /// @param decision null unless the instructor has decided
    /// @param kind null in the files of older releases, which had no outdated scores
    /// @param settledFor null while it is open, and in the files of older releases
    record Entry(String student, String submission, String reason, String candidateFor, boolean isSettled, String decision,
            List<String> files, StoredKind kind, String settledFor) {
    }

    DoubtsFile {
        teams = Objects.requireNonNullElse(teams, Map.of());
        tasks = Objects.requireNonNullElse(tasks, Map.of());
    }

    /// @throws IOException with a message for the instructor
    static DoubtsFile read(Path file) throws IOException {
        return JsonFiles.read(file, DoubtsFile.class, DoubtsFile::isComplete).orElse(NONE);
    }

    private boolean isComplete() {
        if (listed == null) {
            return false;
        }
        for (Entry entry : listed) {
            if (entry == null || entry.student == null || entry.submission == null) {
                return false;
            }
        }
        return tasks.values().stream().allMatch(task -> task != null && task.isComplete());
    }

    /// @param lines those of `grades.csv`
    /// @param lastTests the [GradedTasks#version] of the last run
    DoubtHistory toHistory(List<Line> lines, String lastTests) {
        List<Doubt> doubts = new ArrayList<>();
        for (Entry entry : OlderDoubts.withReasons(listed, lines)) {
            doubts.add(new Doubt(entry.student, kind(entry), state(entry, lastTests), entry.submission,
                    Doubt.Reason.of(entry.reason), Objects.requireNonNullElse(entry.files, List.of())));
        }
        doubts.addAll(OlderDoubts.unrecorded(listed, lines));
        // Older releases kept the obsolete ones.
        return new DoubtHistory(DoubtRules.withoutObsolete(doubts, tasks.keySet()), new PossibleTeams(teams), tasks);
    }

    private static Doubt.Kind kind(Entry entry) {
        if (entry.kind == StoredKind.OUTDATED) {
            return new Doubt.Outdated();
        }
        return entry.candidateFor == null ? Doubt.kindFor(entry.student) : new Doubt.Candidate(entry.candidateFor);
    }

    private static Doubt.State state(Entry entry, String lastTests) {
        if (!entry.isSettled) {
            return new Doubt.Open();
        }
        String tests = Objects.requireNonNullElse(entry.settledFor, lastTests);
        if (entry.decision == null) {
            return new Doubt.Resolved(tests);
        }
        return entry.decision.equals(WITHOUT_MARK) ? new Doubt.Kept(tests) : new Doubt.Marked(entry.decision, tests);
    }

    /// An empty history has no file.
    static void write(Path file, DoubtHistory history) throws IOException {
        if (history.equals(DoubtHistory.NONE)) {
            Files.deleteIfExists(file);
            return;
        }
        List<Entry> entries = history.listed().stream().map(DoubtsFile::entry).toList();
        JsonFiles.write(file, new DoubtsFile(entries, history.teams().submissions(), history.tasks()));
    }

    private static Entry entry(Doubt doubt) {
        return switch (doubt.state()) {
            case Doubt.Open _ -> entry(doubt, null, null);
            case Doubt.Resolved(String tests) -> entry(doubt, null, tests);
            case Doubt.Kept(String tests) -> entry(doubt, WITHOUT_MARK, tests);
            case Doubt.Marked(String mark, String tests) -> entry(doubt, mark, tests);
        };
    }

    private static Entry entry(Doubt doubt, String decision, String settledFor) {
        String candidateFor = doubt.kind() instanceof Doubt.Candidate(String unmatched) ? unmatched : null;
        StoredKind kind = doubt.isOutdated() ? StoredKind.OUTDATED : StoredKind.NO_MARK;
        return new Entry(doubt.student(), doubt.submission(), doubt.reason().text(), candidateFor, !doubt.isOpen(), decision,
                doubt.files(), kind, settledFor);
    }
}
