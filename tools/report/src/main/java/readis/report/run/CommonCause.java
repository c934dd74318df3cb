package readis.report.run;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import readis.report.run.ClassRun.Marks;

/// Why most submissions of a run got no points. A broken set-up, such as an old compiler, fails them all in the same way.
///
/// @param count how many submissions have this cause
record CommonCause(String cause, long count, int submissions) {

    /// The cause that more than half of the scored submissions share, if there is one. If anyone has points, only the
    /// toolchain can be at fault, and it takes three, because two students can make the same mistake.
    static Optional<CommonCause> of(Collection<Marks> all) {
        List<Marks> scored = all.stream().filter(Marks::exist).toList();
        boolean anyHasPoints = scored.stream().anyMatch(marks -> marks.score() > 0);
        int needed = anyHasPoints ? 3 : 2;
        Map<String, Long> counts = scored.stream()
                .filter(marks -> marks.score() == 0 && (!anyHasPoints || marks.mayBeToolchain()))
                .flatMap(marks -> marks.causes().stream().distinct())
                .collect(Collectors.groupingBy(cause -> cause, LinkedHashMap::new, Collectors.counting()));
        return counts.entrySet().stream().max(Map.Entry.comparingByValue())
                .filter(most -> most.getValue() >= needed && 2 * most.getValue() > scored.size())
                .map(most -> new CommonCause(most.getKey(), most.getValue(), scored.size()));
    }

    /// Turns any zero into `not graded`, because the same fault can show in another way.
    Outcome withholdZero(Outcome outcome) {
        if (!outcome.score().equals(Optional.of(0.0))) {
            return outcome;
        }
        Marks withheld = Marks.notGraded(
                "%s of %s submissions got no points for the same reason: %s".formatted(count, submissions, cause),
                "If your set-up or export is at fault, fix it and regrade. Otherwise settle it with the mark 0.");
        return new Outcome(outcome.row(), withheld, outcome.earlier(), outcome.round(), outcome.doubt());
    }
}
