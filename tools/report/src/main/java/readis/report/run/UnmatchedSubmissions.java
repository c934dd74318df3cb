package readis.report.run;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// How the doubt about a submission that is no student's ends, other than by a `--settle` with its own ID:
///
/// - **The instructor assigns it,** by grading the same files in a folder that is named after a student's ID.
/// - **All its candidates are settled.** If both `ada` and `Ada Lee` are Ada's, both are unmatched, and Ada is the
///   candidate of each. A score for Ada, or a decision about her, then ends both doubts.
/// - **A later run matches it.** Its line is then [superseded][EarlierRun#superseded], and the doubt is forgotten rather
///   than settled.
///
/// Like the [DoubtRules], which call it, this reads no file.
final class UnmatchedSubmissions {

    private UnmatchedSubmissions() {
    }

    /// Only a submission that an earlier run has listed can have been assigned.
    static List<Doubt> resolveAssigned(List<Doubt> doubts, DoubtHistory before, List<Finding> findings, String tests) {
        Set<String> assigned = new HashSet<>();
        for (Finding finding : findings) {
            if (finding.source() == Finding.Source.NEWLY_ASSIGNED_FOLDER) {
                assigned.add(finding.submission());
            }
        }
        List<Doubt> after = new ArrayList<>();
        for (Doubt doubt : doubts) {
            boolean isAssigned = isOpenAndUnmatched(doubt) && assigned.contains(doubt.submission())
                    && !before.of(doubt.student()).isEmpty();
            after.add(isAssigned ? doubt.with(new Doubt.Resolved(tests)) : doubt);
        }
        return after;
    }

    /// Resolves each submission whose candidates are all settled, and drops the open candidates of one that is not open.
    static List<Doubt> followCandidates(List<Doubt> doubts, String tests) {
        List<Doubt> updated = new ArrayList<>();
        for (Doubt doubt : doubts) {
            boolean resolves = isOpenAndUnmatched(doubt) && hasOnlySettledCandidates(doubt, doubts);
            updated.add(resolves ? doubt.with(new Doubt.Resolved(tests)) : doubt);
        }
        return updated.stream().filter(doubt -> !isLeftOver(doubt, updated)).toList();
    }

    private static boolean isOpenAndUnmatched(Doubt doubt) {
        return doubt.isUnmatched() && doubt.isOpen();
    }

    private static boolean hasOnlySettledCandidates(Doubt unmatched, List<Doubt> doubts) {
        List<Doubt> candidates = doubts.stream().filter(doubt -> isCandidateOf(unmatched, doubt)).toList();
        return !candidates.isEmpty() && candidates.stream().noneMatch(Doubt::isOpen);
    }

    private static boolean isLeftOver(Doubt doubt, List<Doubt> doubts) {
        if (!doubt.isCandidate() || !doubt.isOpen()) {
            return false;
        }
        return doubts.stream().noneMatch(unmatched -> unmatched.isOpen() && isCandidateOf(unmatched, doubt));
    }

    private static boolean isCandidateOf(Doubt unmatched, Doubt doubt) {
        return doubt.kind().equals(new Doubt.Candidate(unmatched.student()))
                && doubt.submission().equals(unmatched.submission());
    }
}
