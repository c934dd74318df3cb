package readis.report.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import readis.report.run.GradeSheet.Line;

/// What a run decides once every submission is graded. Making it prints nothing, and changes no file.
///
/// @param outcomes one per row, without the scores that are withheld
/// @param origins with this run's scores
record Verdict(List<Outcome> outcomes, DoubtHistory doubts, ScoreOrigins origins) {

    /// @param graded the grader's result for each row
    static Verdict of(ClassRun run, ClassList list, List<Outcome> graded) {
        String tests = run.gradedTasks().version();

        // Withhold the scores that the set-up or a wrong hidden test may have caused.
        List<Outcome> plausible = CommonCause.withholdZeros(graded);
        Map<String, HiddenTask> tasks = hiddenTasks(run, list, plausible);
        List<Outcome> certain = plausible.stream().map(outcome -> HiddenTasks.withhold(outcome, tasks)).toList();

        // Settle the doubts that now have a score, and add one for each submission that has none.
        List<Finding> findings = Finding.of(certain, list);
        List<Doubt> doubts = new ArrayList<>(DoubtRules.afterRun(list.doubts, findings, list.idsInSheet(), tests));
        DoubtHistory history = new DoubtHistory(List.copyOf(doubts), list.doubts.teams().after(list), tasks);

        // Add one for each score that other tests have given.
        ScoreOrigins origins = list.origins.after(findings, tests);
        doubts.addAll(new OutdatedScores(history, origins, tests).among(list.currentStudents()));
        return new Verdict(certain, history.with(doubts), origins);
    }

    private static Map<String, HiddenTask> hiddenTasks(ClassRun run, ClassList list, List<Outcome> outcomes) {
        List<Line> fresh = new ArrayList<>();
        List<Line> stored = new ArrayList<>(list.otherLines());
        for (Outcome outcome : outcomes) {
            fresh.add(run.newLine(outcome));
            outcome.kept().ifPresent(stored::add);
        }
        String tests = run.gradedTasks().version();
        stored.removeIf(line -> !list.origins.hasScoreFrom(line.id(), tests));
        HiddenTasks evidence = new HiddenTasks(run.columns(), outcomes, fresh, stored);
        return evidence.after(list.doubts.tasks(), run.gradedTasks().hiddenTests());
    }
}
