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
record Doubt(String student, String submission, String reason, String candidateFor, boolean isSettled, String decision,
        List<String> files) {

    Doubt {
        files = files == null ? List.of() : files;
    }

    /// Settled by a score, or by finding the author.
    Doubt resolved() {
        return new Doubt(student, submission, reason, candidateFor, true, null, files);
    }

    Doubt decided(String mark) {
        return new Doubt(student, submission, reason, candidateFor, true, mark, files);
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
