package readis.report;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import readis.report.ClassRun.Marks;

/// Why most submissions of a run got no points. A broken set-up, such as an old compiler, fails them all in the same way.
///
/// @param causes those that are the most frequent, if more than half of the submissions have them
/// @param count how many submissions have each
record CommonCause(List<String> causes, long count, int submissions) {

    private static final int MAX_SHOWN = 3;

    /// A submission that could not be graded gets no zero, so it counts only if none could.
    static CommonCause of(Collection<Marks> all) {
        List<Marks> scored = all.stream().filter(Marks::exist).toList();
        Collection<Marks> counted = scored.isEmpty() ? all : scored;
        Map<String, Long> counts = counted.stream().filter(marks -> marks.score() == 0)
                .flatMap(marks -> marks.causes().stream().distinct())
                .collect(Collectors.groupingBy(cause -> cause, LinkedHashMap::new, Collectors.counting()));
        long most = counts.values().stream().max(Long::compare).orElse(0L);
        List<String> causes = counts.keySet().stream().filter(cause -> counts.get(cause) == most).limit(MAX_SHOWN).toList();
        return new CommonCause(2 * most > counted.size() ? causes : List.of(), most, counted.size());
    }

    /// Whether several submissions all got nothing, and all for one cause.
    boolean makesSetUpSuspect() {
        return submissions > 1 && count == submissions;
    }

    /// Whether this result is a zero with one of the causes.
    boolean explains(Marks marks) {
        return marks.exist() && marks.score() == 0 && marks.causes().stream().anyMatch(causes::contains);
    }

    List<String> lines() {
        return causes.stream().map(cause -> "%s of %s submissions got no points for the same reason: %s"
                .formatted(count, submissions, cause)).toList();
    }
}
