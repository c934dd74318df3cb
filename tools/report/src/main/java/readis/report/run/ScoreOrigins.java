package readis.report.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import readis.report.run.GradeSheet.Line;

/// Which tests and which submission gave each score in `grades.csv`. It is stored as `score-origins.json`.
///
/// @param lastTests the [GradedTasks#version] of the last run, whose list of doubts the next `--settle` answers
/// @param scores by the student's ID in `grades.csv`
record ScoreOrigins(String lastTests, Map<String, Origin> scores) {

    /// In the place of a submission's hash. It equals no submission's.
    static final String UNKNOWN_SUBMISSION = "unknown";

    /// @param tests the [GradedTasks#version]
    /// @param submission the hash of its [Contents]
    record Origin(String tests, String submission) {
    }

    /// Without any score.
    static ScoreOrigins none(String lastTests) {
        return new ScoreOrigins(lastTests, Map.of());
    }

    /// Empty for the results of an older release.
    ///
    /// @throws IOException with a message for the instructor
    static Optional<ScoreOrigins> read(Path file) throws IOException {
        return JsonFiles.read(file, ScoreOrigins.class, ScoreOrigins::isComplete);
    }

    private boolean isComplete() {
        return lastTests != null && scores != null && scores.values().stream()
                .allMatch(origin -> origin != null && origin.tests() != null && origin.submission() != null);
    }

    /// Has an origin for exactly the lines that have a score. A score without a stored origin counts as the last run's.
    ScoreOrigins of(List<Line> lines) {
        Map<String, Origin> all = new TreeMap<>();
        for (Line line : lines) {
            if (line.score().isPresent()) {
                all.put(line.id(), scores.getOrDefault(line.id(), new Origin(lastTests, UNKNOWN_SUBMISSION)));
            }
        }
        return new ScoreOrigins(lastTests, all);
    }

    /// Adds the scores of a run with these `tests`.
    ScoreOrigins after(List<Finding> findings, String tests) {
        Map<String, Origin> all = new TreeMap<>(scores);
        for (Finding finding : findings) {
            if (finding.hasScore()) {
                all.put(finding.student(), new Origin(tests, finding.submission()));
            }
        }
        return new ScoreOrigins(tests, all);
    }

    /// Empty if the student has no score.
    Optional<Origin> origin(String student) {
        return Optional.ofNullable(scores.get(student));
    }

    boolean hasScoreFrom(String student, String tests) {
        return origin(student).filter(origin -> origin.tests().equals(tests)).isPresent();
    }
}
