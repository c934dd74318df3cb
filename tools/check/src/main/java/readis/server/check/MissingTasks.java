package readis.server.check;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Explains the failure of a stage that needs all earlier tasks. A task counts as missing if the program fails that
/// task's own stage as early as the starter: by the first part that is not a set-up. This affects no points.
record MissingTasks(ModelSequences.Runner runner) {

    /// A paragraph that names them; empty if there are none.
    String advice() throws IOException {
        List<Stage> missing = find();
        if (missing.isEmpty()) {
            return "";
        }
        String lines = missing.stream().map(task -> "  %s: %s\n".formatted(task.name(), Chapters.toRead(task).getFirst()))
                .collect(Collectors.joining());
        return "Earlier tasks are missing or broken. Each of these fails at the beginning of its own stage:\n" + lines
                + "Solve them first, or ask your instructor how to catch up.\n\n";
    }

    private List<Stage> find() throws IOException {
        List<String> ids = Chapters.ALL.stream().map(Chapters.Chapter::task).toList();
        List<Stage> tasks = Catalog.stages().stream().filter(stage -> ids.contains(stage.id())).toList();
        // A program that cannot reply at all would fail every task, each after a timeout.
        if (fails(Step.parse(List.of("> PING", "PONG")))) {
            return List.of();
        }
        List<Stage> missing = new ArrayList<>();
        for (Stage task : tasks) {
            Parts.Part first = Parts.of(task.steps()).all().stream().filter(part -> !part.isSetUp()).findFirst()
                    .orElseThrow();
            if (fails(task.steps().subList(0, first.end()))) {
                missing.add(task);
            }
        }
        return missing;
    }

    private boolean fails(List<Step> steps) throws IOException {
        return !Thread.currentThread().isInterrupted() && runner.run(steps).isPresent();
    }
}
