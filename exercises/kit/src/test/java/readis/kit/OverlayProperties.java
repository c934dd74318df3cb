package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.kit.ToyCourse.ANSWER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterTry;
import net.jqwik.api.lifecycle.BeforeTry;
import net.jqwik.api.statistics.Statistics;
import readis.kit.ScoreCard.TaskResult;
import readis.persistence.FileTrees;
import readis.report.Student;
import readis.report.sandbox.Sandbox;

/// The law of an instructor's own tasks. A hidden task that has test classes of its own gets the mark that it would get as
/// the overlay's only task. The overlay's check accepts it only if the reference, with `answer` laid over it and handed in
/// as a student would, gets full marks.
@Tag("ci")
@Tag("slow")
class OverlayProperties {

    private static final int FIRST_TASK = 4;
    private static final String TEST = "@org.junit.jupiter.api.Test";

    /// Where a task's tests call the method that the task asks for.
    enum Layout {
        ONE_CLASS, SECOND_CLASS, HELPER, SUPERCLASS, SUBCLASS, REPLACED_PUBLIC_TEST
    }

    enum Work {
        SKIPPED, WRONG, RIGHT
    }

    /// @param work what each of two students has done
    record OwnTask(Layout layout, List<Work> work) {
    }

    /// What the task asks for.
    enum Addition {
        METHOD, NESTED_CLASS, USED_CLASS, UNUSED_CLASS
    }

    private Path root;
    private ToyCourse toy;

    @BeforeTry
    void createCourse() throws IOException {
        root = Files.createTempDirectory("overlays");
        toy = ToyCourse.in(root.resolve("course"));
    }

    @AfterTry
    void deleteCourse() throws IOException {
        FileTrees.delete(root);
    }

    @Provide
    Arbitrary<List<OwnTask>> overlays() {
        return Combinators.combine(Arbitraries.of(Layout.class), Arbitraries.of(Work.class).list().ofSize(2))
                .as(OwnTask::new).list().ofMinSize(1).ofMaxSize(5).withoutEdgeCases();
    }

    /// As the only task, it earns its points exactly when its method is right. One student's card is for a class, and the
    /// other's for `--submission`.
    @Property(tries = 8, shrinking = ShrinkingMode.OFF)
    void aHiddenTaskIsMarkedAsIfItWereAlone(@ForAll("overlays") List<OwnTask> tasks) throws IOException {
        Grading grading = grading(tasks);
        ScoreCard inClass = grading.gradeForMarks(Student.of(handIn(tasks, 0)), root.resolve("card"), Sandbox.NONE);
        ScoreCard alone = grading.grade(handIn(tasks, 1), root.resolve("card"));
        List<ScoreCard> cards = List.of(inClass, alone);
        for (int student = 0; student < cards.size(); student++) {
            List<Work> work = workOf(tasks, student);
            ScoreCard card = cards.get(student);
            assertThat(card.tasks()).as(grading.text(card).text()).map(TaskResult::isPassed)
                    .isEqualTo(work.stream().map(Work.RIGHT::equals).toList());
            assertThat(card.notes()).noneMatch(note -> note.contains("too low"));
            Statistics.collect(work.contains(Work.SKIPPED) && work.contains(Work.RIGHT));
        }
        Statistics.coverage(coverage -> coverage.check(true).count(count -> count > 0));
    }

    @Property
    void theCheckAcceptsExactlyTheAnswersThatGetFullMarksAsSubmissions(@ForAll Addition addition) throws IOException {
        String four = "static int four() { return 4; }";
        Map<String, String> answer = switch (addition) {
            case METHOD -> Map.of("Counter", counter(four));
            case NESTED_CLASS -> Map.of("Counter", counter("static class Four { " + four + " }"));
            case USED_CLASS -> Map.of("Counter", counter("Four used;"), "Four", "package toy; class Four { " + four + " }");
            case UNUSED_CLASS -> Map.of("Counter", ANSWER, "Four", "package toy; class Four { " + four + " }");
        };
        answer.forEach((name, text) -> Sources.write(hidden().resolve("answer/src/main/java/toy/" + name + ".java"), text));
        Sources.write(hidden().resolve(Manifest.FILE), declaration(FIRST_TASK));
        String owner = switch (addition) {
            case METHOD -> "Counter";
            case NESTED_CLASS -> "Counter.Four";
            case USED_CLASS, UNUSED_CLASS -> "Four";
        };
        writeTest("FourTest", "@readis.kit.Task(4) class FourTest { %s void a() { %s.four(); } }".formatted(TEST, owner));

        boolean hasFullMarks = gradingOf(List.of(FIRST_TASK)).grade(hidden().resolve("answer"), root.resolve("card"))
                .lost().isEmpty();
        String output = toy.run("--overlay", hidden(), "--task", 1);
        assertThat(hasFullMarks).isEqualTo(addition != Addition.UNUSED_CLASS);
        assertThat(output).endsWith(hasFullMarks ? "exit 0" : "exit 2");
        assertThat(output.contains("would ignore in a submission: answer/src/main/java/toy/Four.java"))
                .isNotEqualTo(hasFullMarks);
    }

    private Grading grading(List<OwnTask> tasks) {
        List<Integer> numbers = new ArrayList<>();
        writeTest("Checks", "class Checks { static void isOne(int value) { assert value == 1; } }");
        for (OwnTask task : tasks) {
            numbers.add(FIRST_TASK + numbers.size());
            writeTests(numbers.getLast(), task.layout());
        }
        Sources.write(hidden().resolve(Manifest.FILE),
                numbers.stream().map(OverlayProperties::declaration).collect(Collectors.joining()));
        return gradingOf(numbers);
    }

    private Grading gradingOf(List<Integer> tasks) {
        Overlay overlay = new Overlay(toy.exercise(), hidden());
        return new Grading(toy.course(), overlay.manifest().only(tasks), Optional.of(overlay), Examination.DEFAULT_SEED);
    }

    /// The easy tests pass without the task's method, and must not earn its points.
    private void writeTests(int task, Layout layout) {
        String main = "Task%sTest".formatted(task);
        String other = "Other%sTest".formatted(task);
        String mark = "@readis.kit.Task(%s)".formatted(task);
        String call = "Checks.isOne(Counter.task%s());".formatted(task);
        String hard = "%s %s void hard() { %s }".formatted(TEST, mark, call);
        String easy = "%s %s void easy() { }".formatted(TEST, mark);
        Map<String, String> classes = switch (layout) {
            case ONE_CLASS, REPLACED_PUBLIC_TEST -> Map.of(main, "{ " + hard + " }");
            case SECOND_CLASS -> Map.of(main, "{ " + easy + " }", other, "{ " + hard + " }");
            case HELPER -> Map.of(main, "{ %s %s void hard() { %s.call(); } }".formatted(TEST, mark, other),
                    other, "{ static void call() { " + call + " } }");
            case SUPERCLASS -> Map.of(main, "extends %s { %s }".formatted(other, easy), other, "{ " + hard + " }");
            case SUBCLASS -> Map.of(main, "extends %s { @Override void call() { %s } }".formatted(other, call),
                    other, "{ void call() { } %s %s void hard() { call(); } }".formatted(TEST, mark));
        };
        classes.forEach((name, body) -> writeTest(name, "class " + name + " " + body));
        if (layout == Layout.REPLACED_PUBLIC_TEST) {
            toy.write("src/test/java/toy/" + main + ".java", "package toy; class %s { %s }".formatted(main, easy));
        }
    }

    private Path handIn(List<OwnTask> tasks, int student) {
        StringBuilder methods = new StringBuilder();
        int task = FIRST_TASK;
        for (Work work : workOf(tasks, student)) {
            if (work != Work.SKIPPED) {
                methods.append("static int task%s() { return %s; } ".formatted(task, work == Work.RIGHT ? 1 : 0));
            }
            task++;
        }
        Path folder = root.resolve("student-" + student);
        Sources.write(folder.resolve("Counter.java"), counter(methods.toString()));
        return folder;
    }

    private static List<Work> workOf(List<OwnTask> tasks, int student) {
        return tasks.stream().map(task -> task.work().get(student)).toList();
    }

    private static String counter(String members) {
        return ANSWER.replace("/// One.", members);
    }

    private static String declaration(int task) {
        return "task.%s = More\ntask.%<s.points = 10\n".formatted(task);
    }

    private void writeTest(String name, String declaration) {
        Sources.write(hidden().resolve("src/test/java/toy/" + name + ".java"), "package toy; " + declaration);
    }

    private Path hidden() {
        return root.resolve("hidden/99z");
    }
}
