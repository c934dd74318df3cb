package readis.report.run;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import readis.report.Points;
import readis.report.Report;

/// What a run prints before and after the [GradingJobs]' line per student.
record RunOutput(ClassList list, Consumer<String> out) {

    /// What the run is about to do, while the instructor can still stop it.
    void announce(ResultsFolder folder) throws IOException {
        if (GradeSheet.hasScores(folder.sheet()) && list.earlier.isEmpty()) {
            println("This run replaces the one in %s when it ends. To continue that one instead, stop now and add --regrade."
                    .formatted(folder.path()));
        }
        if (list.matching.isEmpty()) {
            return;
        }
        if (list.earlier.isPresent()) {
            println(list.round.isNew()
                    ? "This run begins a new round. If you have not returned the last round's cards yet, stop now."
                    : "The roster is the same as in the last run, so this run amends that round. "
                            + "If you have imported its upload, use a fresh roster instead.");
        }
        println(list.matching.get().summary());
    }

    /// For the students who have had no line that says so: their zero was withheld afterwards, or they have no row.
    void printSettled(List<Outcome> printed, List<Outcome> certain) {
        for (Outcome outcome : certain) {
            if (outcome.isSettled() && !printed.contains(outcome)) {
                println("%s: %s".formatted(outcome.row().label(), outcome.text()));
            }
        }
        for (String id : list.decisions.students()) {
            if (list.row(id).isEmpty()) {
                println(id + ": settled");
            }
        }
    }

    /// For the students whose score replaces a mark from `--settle`.
    void printReplacedDecisions(List<Outcome> outcomes) {
        for (Outcome outcome : outcomes) {
            Optional<String> mark = list.doubts.latest(outcome.row().idInSheet()).flatMap(Doubt::mark);
            if (mark.isPresent() && outcome.standing() == Outcome.Standing.SCORED) {
                printReplaced(outcome, mark.get());
            }
        }
    }

    /// The upload lists only the marks that it replaces in the roster, and the instructor's may not be there yet.
    private void printReplaced(Outcome outcome, String decidedMark) {
        String newMark = Points.text(outcome.marks().score());
        if (list.upload.isPresent()) {
            MarkCell cell = list.upload.get().cell(outcome);
            if (cell.action() == MarkCell.Action.REPLACE) {
                return;
            }
            newMark = cell.mark();
        }
        println("replaced %s: %s by %s".formatted(outcome.row().label(), decidedMark, newMark));
    }

    void printDoubts(List<String> doubts) {
        if (!doubts.isEmpty()) {
            println("");
            println("In doubt, so this run gives no mark for:");
            doubts.forEach(this::println);
        }
    }

    void println(String line) {
        out.accept(Report.printable(line) + "\n");
    }
}
