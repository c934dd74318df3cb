package readis.report.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.AfterTry;
import net.jqwik.api.lifecycle.BeforeTry;
import net.jqwik.api.statistics.Statistics;
import readis.persistence.FileTrees;
import readis.report.Student;
import readis.report.run.ClassList.Work;
import readis.report.run.ClassRun.Marks;
import readis.report.run.GradeSheet.Line;

/// The law of [DoubtMachineProperties], read from the sheet, for a class in which one hidden task's test compiles for no
/// student. Every version of the other task's test gives other points, so a score shows which version gave it.
class HiddenTaskMachineProperties {

    private static final List<String> STUDENTS = List.of("ada", "bob", "cai", "dee");
    private static final String ROSTER = "ID,Lab\nada,\nbob,\ncai,\ndee,\n";
    /// This version of task 4's test cannot grade Cai.
    private static final int STRICT = 3;

    /// @param tests the version of task 4's test, and the points that it gives
    /// @param decision the value of `--settle`; empty for none
    record Run(int tests, Set<String> exported, String decision) {
    }

    private Path root;

    @BeforeTry
    void createFolder() throws IOException {
        root = Files.createTempDirectory("hidden");
    }

    @AfterTry
    void deleteFolder() throws IOException {
        FileTrees.delete(root);
    }

    @Provide
    Arbitrary<List<Run>> histories() {
        return Combinators.combine(Arbitraries.of(1, STRICT), Arbitraries.subsetOf(STUDENTS).ofMinSize(1),
                Arbitraries.of("", "", "task 5", "cai", "dee")).as(Run::new).list().ofMinSize(4).ofMaxSize(12);
    }

    @Property(tries = 25)
    void aRunSucceedsOnlyIfEveryScoreIsFromThePresentTestsOrIsKept(@ForAll("histories") List<Run> history,
            @ForAll boolean hasRoster) throws IOException {
        Instructor instructor = new Instructor(root);
        instructor.work = new Work(List.of("task_4", "task_5"), 20, Optional.empty());
        String roster = hasRoster ? ROSTER : "";
        grade(instructor, roster, new Run(1, Set.copyOf(STUDENTS), ""));
        grade(instructor, roster, new Run(1, Set.copyOf(STUDENTS), "task 5"));
        Map<String, Integer> keptFor = new TreeMap<>();
        int testsOfLastRun = 1;
        Set<Boolean> results = new TreeSet<>();
        for (Run run : history) {
            boolean succeeds;
            try {
                succeeds = grade(instructor, roster, run);
            } catch (IOException refusal) {
                assertThat(refusal).hasMessageContaining("in no doubt");
                continue;
            }
            // A decision is about the tests of the run before, which has listed the doubt.
            keptFor.put(run.decision(), testsOfLastRun);
            testsOfLastRun = run.tests();
            results.add(succeeds);
            for (Line line : GradeSheet.read(instructor.sheet(), 2)) {
                boolean isPresent = line.score().equals(Optional.of((double) run.tests()));
                boolean isKept = keptFor.getOrDefault(line.id(), 0) == run.tests();
                assertThat(!succeeds || isPresent || isKept).as("%s after %s", line, instructor.lines()).isTrue();
            }
        }
        Statistics.collect(results.size() == 2);
        Statistics.coverage(coverage -> coverage.check(true).count(count -> count > 0));
    }

    private static boolean grade(Instructor instructor, String roster, Run run) throws IOException {
        Map<String, String> files = new TreeMap<>();
        run.exported().forEach(student -> files.put(student + "/A.java", student));
        instructor.hiddenTests = Map.of("task_4", "version " + run.tests(), "task_5", "optional");
        instructor.grader = (student, _) -> marks(student, run.tests());
        instructor.decisions = run.decision().isEmpty() ? List.of() : List.of(run.decision());
        boolean succeeds = instructor.grade(roster, files);
        instructor.regrades = true;
        return succeeds;
    }

    private static Marks marks(Student student, int tests) throws IOException {
        if (tests == STRICT && student.name().equals("cai")) {
            throw new IOException("a hidden helper does not compile");
        }
        return new Marks(List.of(tests, 0), 20, "graded", List.of("Task 5: a hidden test does not compile: no node()."));
    }
}
