package readis.report.run;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/// What decides a score besides the submission. The results record it for their last run.
///
/// @param overlay the folder of the hidden tests; empty if there are none
/// @param commit the one that the grader was built from; empty if it was built without Git
/// @param partMarks whether a failed stage earns a share of its point; false if an older release has left it out
public record GradedWith(String overlay, long seed, String commit, boolean partMarks) {

    /// For a run of this grader.
    public static GradedWith thisGrader(Optional<Path> overlay, long seed, boolean partMarks) throws IOException {
        try (InputStream file = GradedWith.class.getResourceAsStream("/readis/server/commit.txt")) {
            String commit = file == null ? "" : new String(file.readAllBytes(), StandardCharsets.US_ASCII).strip();
            return new GradedWith(overlay.map(Path::toString).orElse(""), seed, commit, partMarks);
        }
    }

    /// Empty for the results of an older release.
    static Optional<GradedWith> read(Path file) throws IOException {
        return JsonFiles.read(file, GradedWith.class, with -> with.overlay != null && with.commit != null);
    }
}
