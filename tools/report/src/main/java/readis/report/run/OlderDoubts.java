package readis.report.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import readis.report.platform.ClassRow;
import readis.report.run.DoubtsFile.Entry;
import readis.report.run.GradeSheet.Line;

/// Takes from the lines of `grades.csv` what older releases have not recorded in `doubts.json`: the reasons, or the doubts
/// themselves.
final class OlderDoubts {

    private static final String KEPT_EARLIER_SCORE = "an earlier run could not grade the latest submission.";

    private OlderDoubts() {
    }

    /// An entry that has neither a reason nor a line is left out, because the instructor has deleted that line.
    static List<Entry> withReasons(List<Entry> entries, List<Line> lines) {
        List<Entry> complete = new ArrayList<>();
        for (Entry entry : entries) {
            if (entry.reason() != null) {
                complete.add(entry);
            } else {
                lineOf(entry, lines).ifPresent(line -> complete.add(withReason(entry, line, entries)));
            }
        }
        return complete;
    }

    private static Optional<Line> lineOf(Entry entry, List<Line> lines) {
        return lines.stream().filter(line -> line.id().equals(entry.student())).findFirst();
    }

    private static Entry withReason(Entry entry, Line line, List<Entry> entries) {
        if (line.isUnmatched() || line.isNotGraded()) {
            return completed(entry, line.notes().text(), null);
        }
        // The line shows no doubt, so the student has kept an earlier score, or is the candidate of an unmatched submission.
        for (Entry other : entries) {
            if (ClassRow.isUnmatchedId(other.student()) && other.submission().equals(entry.submission())) {
                return completed(entry, KEPT_EARLIER_SCORE, other.student());
            }
        }
        return completed(entry, KEPT_EARLIER_SCORE, null);
    }

    private static Entry completed(Entry entry, String reason, String candidateFor) {
        return new Entry(entry.student(), entry.submission(), reason, candidateFor, entry.isSettled(), null, List.of(),
                DoubtsFile.StoredKind.NO_MARK, null);
    }

    /// An open doubt for each student who is `not graded` and has no entry.
    static List<Doubt> unrecorded(List<Entry> entries, List<Line> lines) {
        Set<String> recorded = entries.stream().map(Entry::student).collect(Collectors.toSet());
        List<Doubt> doubts = new ArrayList<>();
        for (Line line : lines) {
            if (line.isNotGraded() && !line.isUnmatched() && !recorded.contains(line.id())) {
                doubts.add(Doubt.open(line.id(), Doubt.ANY_SUBMISSION, line.notes().text(), List.of()));
            }
        }
        return doubts;
    }
}
