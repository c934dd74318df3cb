package readis.report.run;

import java.util.List;
import java.util.Optional;
import readis.report.platform.ClassRow;

/// A submission that a run has listed as in doubt, as `doubts.json` stores it.
///
/// @param student as in `grades.csv`
/// @param submission the hash of its [Contents]; empty if an older release has not recorded it
/// @param reason why it is in doubt, and what to do; null in the files of older releases
/// @param candidateFor the unmatched row that has one of this student's several submissions; otherwise null
/// @param decision the mark that `--settle` has given, or empty if it has given none; null without a decision
/// @param files the names that the course platform has given to the submission's files, encoded as in a URI. They say
///     where the card goes
/// @param settledFor the [GradedTasks#version] for which it is settled; null while it is open
record Doubt(String student, String submission, String reason, String candidateFor, boolean isSettled, String decision,
        List<String> files, Kind kind, String settledFor) {

    enum Kind {
        /// The submission has no score, or no student. Older releases had no other kind.
        NO_MARK,
        /// See [OutdatedScores].
        OUTDATED
    }

    Doubt {
        kind = kind == null ? Kind.NO_MARK : kind;
        files = files == null ? List.of() : files;
    }

    static Doubt open(String student, String submission, String reason, List<String> files) {
        return new Doubt(student, submission, reason, null, false, null, files, Kind.NO_MARK, null);
    }

    static Doubt candidate(String student, Doubt unmatched) {
        return new Doubt(student, unmatched.submission, unmatched.reason, unmatched.student, false, null, List.of(),
                Kind.NO_MARK, null);
    }

    static Doubt outdated(String student, String submission) {
        return new Doubt(student, submission, OutdatedScores.REASON, null, false, null, List.of(), Kind.OUTDATED, null);
    }

    /// Settled by a score, or by finding the author.
    Doubt resolved(String tests) {
        return new Doubt(student, submission, reason, candidateFor, true, null, files, kind, tests);
    }

    Doubt decided(String mark, String tests) {
        return new Doubt(student, submission, reason, candidateFor, true, mark, files, kind, tests);
    }

    Doubt settledLike(Doubt settled) {
        return new Doubt(student, submission, reason, candidateFor, true, settled.decision, files, kind, settled.settledFor);
    }

    /// Older releases have not recorded for which tests a doubt is settled.
    Doubt assuming(String tests) {
        return !isSettled || settledFor != null ? this
                : new Doubt(student, submission, reason, candidateFor, true, decision, files, kind, tests);
    }

    /// A score, or a decision to keep the cell, settles a doubt only for the tests of its time. The instructor's own mark
    /// depends on no test, and neither does the author of a submission.
    boolean appliesTo(String tests) {
        return !isSettled || mark().isPresent() || isUnmatched() || tests.equals(settledFor);
    }

    boolean isOutdated() {
        return kind == Kind.OUTDATED;
    }

    /// The student's line and card then stay as they are.
    boolean keepsOutdatedScore() {
        return isOutdated() && isDecided() && mark().isEmpty();
    }

    /// Whether the student's score was withheld for the doubt about this task, such as `task 4`.
    boolean isAbout(String task) {
        return reason.contains(HiddenTasks.reason(task));
    }

    boolean isDecided() {
        return decision != null;
    }

    Optional<String> mark() {
        return Optional.ofNullable(decision).filter(mark -> !mark.isEmpty());
    }

    boolean isOwn() {
        return candidateFor == null;
    }

    boolean isUnmatched() {
        return student.startsWith(ClassRow.UNMATCHED);
    }
}
