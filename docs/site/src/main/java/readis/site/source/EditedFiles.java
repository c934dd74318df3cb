package readis.site.source;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import readis.site.recording.Outdated;

/// Finds the files that a reader has edited.
final class EditedFiles {

    private EditedFiles() {
    }

    /// Those that differ from the last commit; without Git, the sources that have changed since this program's build.
    static List<Path> in(SourceTree tree) throws IOException {
        Path root = tree.root();
        Optional<List<Path>> uncommitted = Files.exists(root.resolve(".git")) ? uncommitted(root) : Optional.empty();
        if (uncommitted.isPresent()) {
            return uncommitted.get();
        }
        List<Path> folders = tree.sourceFolders().stream().map(root::resolve).toList();
        return Outdated.in(folders).edited().stream().map(root::relativize).toList();
    }

    private static Optional<List<Path>> uncommitted(Path root) {
        try {
            Process git = new ProcessBuilder("git", "diff", "--name-only", "HEAD", "--", "*.java").directory(root.toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD).start();
            Stream<String> names = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines();
            return git.onExit().join().exitValue() == 0 ? Optional.of(names.map(Path::of).toList()) : Optional.empty();
        } catch (IOException notInstalled) {
            return Optional.empty();
        }
    }
}
