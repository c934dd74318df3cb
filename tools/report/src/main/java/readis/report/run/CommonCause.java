package readis.report.run;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import readis.report.Student;
import readis.report.run.ClassRun.Marks;

/// Why most submissions of a run got no points. A broken set-up, such as an old compiler, fails them all in the same way.
///
/// **If more than half of a run's scored submissions have 0 points for one cause, every zero of that run is withheld.** It
/// takes at least two. If anyone has points, only the toolchain can be at fault, and it takes three, because two students
/// can make the same mistake.
///
/// @param count how many submissions have this cause
record CommonCause(String cause, int count, int submissions) {

    static List<Outcome> withholdZeros(List<Outcome> outcomes) {
        Optional<CommonCause> common = among(scoredSubmissions(outcomes));
        if (common.isEmpty()) {
            return outcomes;
        }
        return outcomes.stream().map(common.get()::withholdZero).toList();
    }

    /// A team's submission counts once.
    private static List<Marks> scoredSubmissions(List<Outcome> outcomes) {
        Map<Student, Marks> marks = new LinkedHashMap<>();
        for (Outcome outcome : outcomes) {
            outcome.row().work().ifPresent(work -> marks.put(work, outcome.marks()));
        }
        return marks.values().stream().filter(Marks::exist).toList();
    }

    private static Optional<CommonCause> among(List<Marks> scored) {
        boolean anyHasPoints = scored.stream().anyMatch(marks -> marks.score() > 0);
        Map<String, Integer> counts = new LinkedHashMap<>();
        for (Marks marks : scored) {
            if (marks.score() == 0 && (!anyHasPoints || marks.mayBeToolchain())) {
                marks.causes().stream().distinct().forEach(cause -> counts.merge(cause, 1, Integer::sum));
            }
        }
        if (counts.isEmpty()) {
            return Optional.empty();
        }
        Map.Entry<String, Integer> most = Collections.max(counts.entrySet(), Map.Entry.comparingByValue());
        int needed = anyHasPoints ? 3 : 2;
        boolean isCommon = most.getValue() >= needed && 2 * most.getValue() > scored.size();
        return isCommon ? Optional.of(new CommonCause(most.getKey(), most.getValue(), scored.size())) : Optional.empty();
    }

    /// Turns any zero into `not graded`, because the same fault can show in another way.
    private Outcome withholdZero(Outcome outcome) {
        if (!outcome.score().equals(Optional.of(0.0))) {
            return outcome;
        }
        return outcome.with(Marks.notGraded(
                "%s of %s submissions got no points for the same reason: %s".formatted(count, submissions, cause),
                "If your set-up or export is at fault, fix it and regrade. Otherwise settle it with the mark 0."));
    }
}
