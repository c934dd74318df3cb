package readis.report.run;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import readis.report.platform.ClassRow;

/// A submission or a score that a run has listed as in doubt, and what has become of that. [DoubtRules] says how the state
/// changes, and [DoubtsFile] stores it.
///
/// @param student the ID in `grades.csv`, which an unmatched submission has too
/// @param submission the hash of its [Contents]
/// @param files the names that the course platform has given to the submission's files, encoded as in a URI. They say
///     where the card goes
record Doubt(String student, Kind kind, State state, String submission, Reason reason, List<String> files) {

    /// In the place of a hash that an older release has not recorded. The doubt is then about any submission.
    static final String ANY_SUBMISSION = "";

    sealed interface Kind {
    }

    /// The student's submission has got no score.
    record Ungraded() implements Kind {
    }

    /// The submission is no student's.
    record Unmatched() implements Kind {
    }

    /// The student has several submissions, so each is unmatched. See [UnmatchedSubmissions].
    ///
    /// @param unmatched the ID of one of them
    record Candidate(String unmatched) implements Kind {
    }

    /// The student's score or decision is from other tests. See [OutdatedScores].
    record Outdated() implements Kind {
    }

    /// Every state but [Open] is *settled*, for the [GradedTasks#version] in its `tests`. [Kept] and [Marked] are the
    /// instructor's *decisions*.
    sealed interface State {
    }

    record Open() implements State {
    }

    /// The student has got a score, or the unmatched submission has been assigned.
    record Resolved(String tests) implements State {
    }

    /// By `--settle ID`: the cell stays as it is.
    record Kept(String tests) implements State {
    }

    /// By `--settle ID=MARK`.
    record Marked(String mark, String tests) implements State {
    }

    /// Why it is in doubt, and what to do.
    ///
    /// @param tasks the [HiddenTasks] for whose doubt the score was withheld, such as `task 4`
    record Reason(String text, Set<String> tasks) {

        static Reason of(String text) {
            return new Reason(text, TaskNotes.tasksInDoubt(text));
        }
    }

    /// The open doubt about a submission that has no score, or no student.
    static Doubt open(String student, String submission, String reason, List<String> files) {
        return new Doubt(student, kindFor(student), new Open(), submission, Reason.of(reason), files);
    }

    static Kind kindFor(String student) {
        return ClassRow.isUnmatchedId(student) ? new Unmatched() : new Ungraded();
    }

    static Doubt candidate(String student, Doubt unmatched) {
        Kind kind = new Candidate(unmatched.student);
        return new Doubt(student, kind, new Open(), unmatched.submission, unmatched.reason, List.of());
    }

    static Doubt outdated(String student, String submission) {
        return new Doubt(student, new Outdated(), new Open(), submission, Reason.of(OutdatedScores.REASON), List.of());
    }

    Doubt with(State next) {
        return new Doubt(student, kind, next, submission, reason, files);
    }

    boolean isOpen() {
        return state instanceof Open;
    }

    boolean isResolved() {
        return state instanceof Resolved;
    }

    boolean isDecided() {
        return state instanceof Kept || state instanceof Marked;
    }

    /// The instructor's mark.
    Optional<String> mark() {
        return state instanceof Marked marked ? Optional.of(marked.mark()) : Optional.empty();
    }

    /// Whether the state still holds in a run with these tests. A score, or a decision to keep the cell, settles a doubt
    /// only for the tests of its time. The instructor's own mark depends on no test, and neither does the author of a
    /// submission.
    boolean holdsFor(String tests) {
        if (isUnmatched()) {
            return true;
        }
        return switch (state) {
            case Open _, Marked _ -> true;
            case Resolved resolved -> resolved.tests().equals(tests);
            case Kept kept -> kept.tests().equals(tests);
        };
    }

    boolean isUnmatched() {
        return kind instanceof Unmatched;
    }

    boolean isCandidate() {
        return kind instanceof Candidate;
    }

    boolean isOutdated() {
        return kind instanceof Outdated;
    }

    /// The student's line and card then stay as they are.
    boolean keepsOutdatedScore() {
        return isOutdated() && state instanceof Kept;
    }

    boolean isAboutSubmission(String hash) {
        return isAboutAnySubmission() || submission.equals(hash);
    }

    boolean isAboutAnySubmission() {
        return submission.equals(ANY_SUBMISSION);
    }
}
