package readis.server.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import readis.server.check.Parts.Part;

/// Collects the steps with which a stage resumes on a fresh program, after a part has failed.
///
/// The parts share one run, as they do in the whole stage. A run for each would start the program far more often.
final class Resumption {

    private final Parts parts;
    private final List<Step> fixed;
    private final SortedMap<Integer, Step> chosen = new TreeMap<>();

    Resumption(Parts parts) {
        this.parts = parts;
        fixed = ModelSequences.fixedSteps(parts.steps());
    }

    /// Leaves out a random sequence, which always has a run of its own.
    void add(Part part) {
        if (part.heading() < fixed.size()) {
            addSetUpOf(part);
            IntStream.range(part.heading(), Math.min(part.end(), fixed.size())).forEach(this::choose);
        }
    }

    /// Adds the part's first step without its nested steps, which shows whether the program would skip them.
    void addConditionOf(Part part) {
        addSetUpOf(part);
        chosen.put(part.heading() + 1, new Step(fixed.get(part.heading() + 1).line(), List.of()));
    }

    private void addSetUpOf(Part part) {
        parts.setUpOf(part).stream().filter(index -> index != Transcript.BEFORE_FIRST_STEP).forEach(this::choose);
        IntStream.range(Collections.max(parts.setUpOf(part)) + 1, part.heading())
                .filter(index -> fixed.get(index).removesAllKeys()).limit(1).forEach(this::choose);
    }

    private void choose(int index) {
        chosen.put(index, fixed.get(index));
    }

    /// In the stage's order. A kill is left out if no program runs, and added where a start follows without one.
    List<Step.Indexed> steps() {
        List<Step.Indexed> steps = new ArrayList<>();
        boolean isRunning = false;
        for (int index : chosen.keySet()) {
            Step step = chosen.get(index);
            if (isRunning && step.startsProgram()) {
                steps.add(new Step.Indexed(index, new Step(Step.KILL, List.of())));
            }
            if (isRunning || !step.killsProgram()) {
                steps.add(new Step.Indexed(index, step));
            }
            isRunning = step.startsProgram() || (isRunning && !step.killsProgram());
        }
        return steps;
    }
}
