package readis.server.check;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// The options that choose stages. Without any, all stages are chosen except the tasks of the book's chapters.
final class Selection {

    /// These tasks extend the book's own program, so a check of any other server leaves them out.
    private static final String TASKS = "your-turn";

    /// These need all tasks at once.
    static final List<String> FINAL_STAGES = List.of("yt91", "yt92");
    /// The tasks that a reader returns to after chapter 09.
    static final List<String> DEFERRED_TASKS = List.of("yt23", "yt24");

    @Option(names = "--track", paramLabel = "NAME", split = ",", description = "Check the stages of these tracks.")
    private List<String> tracks = new ArrayList<>();

    @Option(names = "--stage", paramLabel = "ID", split = ",", description = "Check these stages.")
    private List<String> ids = new ArrayList<>();

    @Option(names = "--skip", paramLabel = "ID", split = ",", description = "Skip these stages.")
    private List<String> skippedIds = new ArrayList<>();

    @CommandLine.Spec(CommandLine.Spec.Target.MIXEE)
    private CommandLine.Model.CommandSpec spec;

    /// The chosen stages, in the order of the book.
    List<Stage> stages() {
        List<Stage> all = Catalog.stages();
        List<String> known = all.stream().map(stage -> stage.track().name()).distinct().toList();
        for (String track : tracks) {
            if (!known.contains(track)) {
                throw new ParameterException(spec.commandLine(),
                        "There is no track '" + track + "'. The tracks are: " + String.join(", ", known));
            }
        }
        List<Stage> named = ids.stream().map(this::stage).toList();
        List<Stage> skipped = skippedIds.stream().map(this::stage).toList();
        List<String> wanted = tracks.isEmpty() && ids.isEmpty()
                ? known.stream().filter(track -> !track.equals(TASKS)).toList() : tracks;
        List<Stage> chosen = all.stream().filter(stage -> !skipped.contains(stage))
                .filter(stage -> named.contains(stage)
                        || (wanted.contains(stage.track().name()) && isChosenWithTrack(stage.id()))).toList();
        if (chosen.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "--skip leaves no stage to check.");
        }
        return chosen;
    }

    /// Only `--stage` chooses the others, so `your-turn` is worth one point per task up to chapter 09.
    static boolean isChosenWithTrack(String id) {
        return !FINAL_STAGES.contains(id) && !DEFERRED_TASKS.contains(id);
    }

    Stage stage(String id) {
        return Catalog.stages().stream().filter(stage -> stage.id().equalsIgnoreCase(id)).findFirst().orElseThrow(() ->
                new ParameterException(spec.commandLine(), "There is no stage '" + id + "'. --list shows the IDs."));
    }
}
