package readis.report.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import readis.report.run.ScoreOrigins.Origin;

/// The doubt about a stored score after the hidden tests or the points have changed.
///
/// **A run ends with status 0 only if each student's score was given by the present hidden tests, or the instructor has
/// decided to keep it since they changed.** `DoubtMachineProperties` checks this. Every run finds these doubts again, so
/// undoing a change ends them.
///
/// @param history the doubts after this run's results
/// @param origins with this run's scores
/// @param tests the present [GradedTasks#version]
record OutdatedScores(DoubtHistory history, ScoreOrigins origins, String tests) {

    static final String REASON = "The hidden tests or the points have changed since the student's score or your decision.";

    /// An open doubt for each of these students whose score or decision is from other tests.
    List<Doubt> among(List<String> students) {
        List<Doubt> doubts = new ArrayList<>();
        for (String student : students) {
            if (isOutdated(student)) {
                String submission = origins.origin(student).map(Origin::submission).orElse(ScoreOrigins.UNKNOWN_SUBMISSION);
                doubts.add(Doubt.outdated(student, submission));
            }
        }
        return doubts;
    }

    private boolean isOutdated(String student) {
        if (origins.hasScoreFrom(student, tests)) {
            return false;
        }
        boolean hasScoreFromOtherTests = origins.origin(student).isPresent();
        Optional<Doubt> latest = history.latest(student);
        if (latest.isEmpty()) {
            return hasScoreFromOtherTests;
        }
        return switch (latest.get().state()) {
            // The student is listed already.
            case Doubt.Open _ -> false;
            case Doubt.Resolved _ -> hasScoreFromOtherTests;
            case Doubt.Kept _, Doubt.Marked _ -> !latest.get().holdsFor(tests);
        };
    }

    /// Without the open doubts of this kind, which the last run has left for `--settle` to name.
    static List<Doubt> withoutOpenOnes(List<Doubt> doubts) {
        return doubts.stream().filter(doubt -> !(doubt.isOutdated() && doubt.isOpen())).toList();
    }
}
