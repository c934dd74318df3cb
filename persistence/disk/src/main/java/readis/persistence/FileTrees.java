package readis.persistence;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Deletes a folder with its content, without following links. A folder that does not exist counts as deleted.
///
/// An empty folder may stay: Windows refuses to remove one that OneDrive has made read-only, or in which a process runs.
public final class FileTrees {

    private FileTrees() {
    }

    /// For a folder that is used again, so that no stale file may stay in it.
    ///
    /// @throws IOException if a file stays
    public static void delete(Path tree) throws IOException {
        List<IOException> failures = new ArrayList<>();
        delete(tree, failures);
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }

    /// For a temporary file or folder. What cannot be deleted stays, because that is no reason to lose the work's result.
    public static void cleanUp(Path tree) {
        delete(tree, new ArrayList<>());
    }

    private static void delete(Path path, List<IOException> failures) {
        try {
            if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                Files.deleteIfExists(path);
            } else if (!deleteIfEmpty(path)) {
                // Java takes a junction of Windows for a folder, so the attempt above must come first.
                try (DirectoryStream<Path> children = Files.newDirectoryStream(path)) {
                    children.forEach(child -> delete(child, failures));
                }
                deleteIfEmpty(path);
            }
        } catch (IOException failure) {
            failures.add(failure);
        } catch (DirectoryIteratorException failure) {
            failures.add(failure.getCause());
        }
    }

    /// Returns whether `folder` was an empty folder, and has been removed.
    public static boolean deleteIfEmpty(Path folder) {
        try {
            return Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS) && Files.deleteIfExists(folder);
        } catch (IOException stays) {
            return false;
        }
    }
}
