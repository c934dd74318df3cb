package readis.report.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import readis.report.run.Course.Person;

/// The model of one assignment over several rounds: what the students have handed in, what the gradebook shows, and what
/// the results must hold. Between rounds, students hand in again and the instructor adjusts marks.
final class Rounds {

    /// Few, so that a resubmission often has the same score.
    private static final List<Integer> SCORES = List.of(0, 40, Course.FULL_MARK);

    /// What the grader gave a student, and in which run.
    record Result(int score, int run) {
    }

    /// What the rounds have exercised.
    final Set<String> events = new TreeSet<>();
    /// The scores of the work in this run's export, by submitter.
    final Map<Person, Integer> exported = new HashMap<>();
    final Map<Person, String> cells = new HashMap<>();
    final Map<Person, Result> results = new HashMap<>();
    /// The earlier scores of the students whom a run of this round has shown as settled. The round returns their cards too.
    final Map<Person, Integer> settledInRound = new HashMap<>();
    private final Map<Person, Integer> handedIn = new HashMap<>();
    /// The scores that the runs with the current roster have given.
    private final Map<Person, Integer> scoresInRound = new HashMap<>();
    private Map<Person, Result> resultsBeforeRound = Map.of();
    private Map<Person, String> lastRoster = Map.of();
    private final Course course;

    Rounds(Course course) {
        this.course = course;
        course.enrolled().forEach(person -> cells.put(person, person.oldCell()));
    }

    /// Some students hand in. The export has only their work, or everyone's.
    void collect(List<Person> submitters) {
        exported.clear();
        Person certain = course.pick(submitters);
        for (Person person : submitters) {
            if (person.equals(certain) || course.oneIn(2)) {
                exported.put(person, course.pick(SCORES));
            }
        }
        handedIn.putAll(exported);
        if (course.oneIn(2)) {
            exported.putAll(handedIn);
        }
    }

    /// A changed roster begins a new round.
    void beginRun() {
        if (!cells.equals(lastRoster)) {
            lastRoster = Map.copyOf(cells);
            resultsBeforeRound = Map.copyOf(results);
            scoresInRound.clear();
            settledInRound.clear();
        }
    }

    void recordScore(Person person, int score, int run) {
        results.put(person, new Result(score, run));
        scoresInRound.put(person, score);
    }

    Optional<Integer> scoreInRound(Person person) {
        return Optional.ofNullable(scoresInRound.get(person));
    }

    void adjust() {
        course.enrolled().stream().filter(_ -> course.oneIn(3))
                .forEach(person -> cells.put(person, course.pick(List.of("7", "7", "33.5", "EX", ""))));
    }

    /// The score of the student's work, or of the team's, if it is in this run's export.
    Optional<Integer> scoreInExport(Person person) {
        return exported.keySet().stream().filter(submitter -> course.worksWith(submitter, person)).map(exported::get)
                .findFirst();
    }

    /// Checks a student's cell of the upload against the table in the manual, and returns the word that must list it.
    ///
    /// @param isGraded whether this run has given the student a score
    Optional<String> checkCell(Person person, boolean isGraded, String cell, String description) {
        Optional<Integer> score = scoreInRound(person);
        String old = cells.get(person);
        Optional<Integer> before = Optional.ofNullable(resultsBeforeRound.get(person)).map(Result::score);
        Optional<Double> oldNumber = ClassProperties.number(old);
        if (old.isEmpty() || old.equals("-")) {
            assertThat(cell).as(description).isEqualTo(score.map(String::valueOf).orElse(old));
            if (score.isEmpty() && before.isPresent()) {
                events.add("left empty");
                return event("kept");
            }
            return score.isPresent() && !isGraded ? event("filled") : Optional.empty();
        }
        boolean differs = score.isPresent() && !oldNumber.equals(score.map(Integer::doubleValue));
        if (differs && oldNumber.isPresent() && !score.equals(before)) {
            assertThat(cell).as(description).isEqualTo("" + score.get());
            events.add(isGraded ? "replaced and present" : "replaced and absent");
            return event("replaced");
        }
        assertThat(cell.replace(',', '.')).as(description).isEqualTo(old);
        if (oldNumber.isPresent() && before.isPresent() && !oldNumber.equals(before.map(Integer::doubleValue))) {
            events.add(score.isEmpty() ? "adjusted and absent" : "adjusted and present");
            return differs || score.isEmpty() ? event("kept") : Optional.empty();
        }
        return differs ? event("kept") : Optional.empty();
    }

    private Optional<String> event(String word) {
        events.add(word);
        return Optional.of(word);
    }
}
