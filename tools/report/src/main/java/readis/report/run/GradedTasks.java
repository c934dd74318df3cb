package readis.report.run;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import readis.report.CsvFile;

/// What an instructor can change about the graded tasks between two runs. A score counts only for one [#version].
///
/// @param hiddenTests by column, the hash of each hidden task's private files
/// @param settings the rest that decides a score, such as each task's points, in any form that stays the same
public record GradedTasks(Map<String, String> hiddenTests, String settings) {

    /// For the checker's stages, which have no private files and are worth a point each.
    public static final GradedTasks FIXED = new GradedTasks(Map.of(), "");

    /// Results store this hash, so a change of its formula would put every stored score in doubt.
    String version() {
        String text = new TreeMap<>(hiddenTests) + "\n" + settings;
        return HexFormat.of().formatHex(CsvFile.newSha256().digest(text.getBytes(StandardCharsets.UTF_8)));
    }

    /// The version to assume for the scores of a release that stored at most one hash per task. It is the present version,
    /// unless the results show that a hidden test has changed.
    ///
    /// @param stored by names such as `task 4`
    /// @param hadNoOverlay whether the results say that their last run had none
    String versionOfOlderRelease(Map<String, HiddenTask> stored, boolean hadNoOverlay) {
        Map<String, String> earlier = new TreeMap<>(hadNoOverlay ? Map.of() : hiddenTests);
        stored.forEach((name, task) -> earlier.put(TaskNotes.column(name), task.test()));
        return new GradedTasks(earlier, settings).version();
    }
}
