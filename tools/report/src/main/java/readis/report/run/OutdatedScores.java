package readis.report.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import readis.report.platform.ClassRow;
import readis.report.run.ScoreOrigins.Origin;

/// The doubt about a stored score after the hidden tests or the points have changed.
///
/// **A run ends with status 0 only if each student's score was given by the present hidden tests, or the instructor has
/// decided to keep it since they changed.** `DoubtMachineProperties` checks this. Every run finds these doubts anew, so
/// undoing a change ends them.
///
/// @param history the doubts after this run's results
/// @param origins with this run's scores
/// @param tests the present [GradedTasks#version]
record OutdatedScores(DoubtHistory history, ScoreOrigins origins, String tests) {

    static final String REASON = "The hidden tests or the points have changed since the student's score or your decision.";

    List<Doubt> in(ClassList list) {
        List<Doubt> doubts = new ArrayList<>();
        for (String student : students(list)) {
            if (isOutdated(student)) {
                String submission = origins.origin(student).map(Origin::submission).orElse(ScoreOrigins.UNKNOWN_SUBMISSION);
                doubts.add(Doubt.outdated(student, submission));
            }
        }
        return doubts;
    }

    /// Those of the roster, or else all. A student who has left the roster gets no mark, and is checked on returning.
    private static List<String> students(ClassList list) {
        List<String> students = new ArrayList<>();
        for (ClassRow row : list.rows) {
            if (!row.isUnmatched()) {
                students.add(row.idInSheet());
            }
        }
        if (list.matching.isEmpty() && list.earlier.isPresent()) {
            list.earlier.get().others().forEach(line -> students.add(line.id()));
        }
        return students;
    }

    private boolean isOutdated(String student) {
        Optional<Doubt> latest = history.latest(student);
        boolean isListedAlready = latest.isPresent() && !latest.get().isSettled();
        if (isListedAlready || origins.hasScoreFrom(student, tests)) {
            return false;
        }
        Optional<Doubt> decision = latest.filter(Doubt::isDecided);
        if (decision.isPresent()) {
            return !decision.get().appliesTo(tests);
        }
        return origins.origin(student).isPresent();
    }
}
