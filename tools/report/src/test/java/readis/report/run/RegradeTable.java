package readis.report.run;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The section "Rounds" of `docs/course/grading-details.md` as a model: what the results hold after these runs in one
/// folder. Unlike the grader, it keeps no state, and derives each answer from the whole history.
record RegradeTable(List<Run> runs) {

    /// @param download distinguishes roster files that have the same cells
    record Roster(int download, Map<String, String> cells) {
    }

    /// @param scores those of the students in the export
    record Run(Map<String, Integer> scores, Roster roster) {
    }

    /// @param listedAs the first word of the output's line about this cell; empty if there is none
    record Cell(String text, String listedAs) {
    }

    /// The index of the run that the student's card and row are from.
    Optional<Integer> gradedIn(String student) {
        for (int i = runs.size() - 1; i >= 0; i--) {
            if (runs.get(i).scores().containsKey(student)) {
                return Optional.of(i);
            }
        }
        return Optional.empty();
    }

    /// Empty if the student has none.
    String score(String student) {
        return gradedIn(student).map(i -> runs.get(i).scores().get(student).toString()).orElse("");
    }

    /// Whether the last run begins a round with a roster that lacks marks of the last upload.
    boolean isRefused() {
        Run run = runs.getLast();
        RegradeTable before = new RegradeTable(runs.subList(0, runs.size() - 1));
        if (before.runs.isEmpty() || before.runs.getLast().roster().equals(run.roster())) {
            return false;
        }
        Map<String, String> old = before.runs.getLast().roster().cells();
        Map<String, String> now = run.roster().cells();
        List<String> changed = old.keySet().stream()
                .filter(one -> !before.uploaded(one).text().equals(old.get(one))).toList();
        return changed.stream().anyMatch(one -> now.get(one).isEmpty() ? !run.scores().containsKey(one)
                : now.get(one).equals(old.get(one)));
    }

    Cell uploaded(String student) {
        Roster roster = runs.getLast().roster();
        List<Run> beforeRound = runs.stream().takeWhile(run -> !run.roster().equals(roster)).toList();
        Optional<Run> inRound = gradedIn(student).filter(i -> i >= beforeRound.size()).map(runs::get);
        String old = roster.cells().get(student);
        String score = score(student);
        if (old.equals(score)) {
            return new Cell(old, "");
        }
        if (inRound.isEmpty()) {
            return new Cell(old, "kept");
        }
        if (old.isEmpty()) {
            return new Cell(score, runs.getLast().scores().containsKey(student) ? "" : "filled");
        }
        boolean isSameAsBefore = score.equals(new RegradeTable(beforeRound).score(student));
        return isSameAsBefore ? new Cell(old, "kept") : new Cell(score, "replaced");
    }
}
