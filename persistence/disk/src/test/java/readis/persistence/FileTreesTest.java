package readis.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.build.NotOnWindows;

class FileTreesTest {

    @TempDir
    private Path root;
    private Path tree;

    @BeforeEach
    void createTree() throws IOException {
        tree = root.resolve("tree");
        for (String name : new String[] {"a", "b", "c"}) {
            Files.createFile(Files.createDirectories(tree.resolve(name)).resolve("file"));
        }
    }

    @AfterEach
    void allowDeletion() {
        root.toFile().setWritable(true);
        tree.resolve("b").toFile().setWritable(true);
    }

    /// Nothing can then be removed from `folder`.
    private static void protect(Path folder) {
        folder.toFile().setWritable(false);
        assumeFalse(Files.isWritable(folder), "root may delete anything");
    }

    @Test
    void usage() throws IOException {
        FileTrees.delete(tree);
        assertThat(tree).doesNotExist();
        FileTrees.delete(tree);
    }

    @Test
    @NotOnWindows("it needs a symbolic link")
    void aLinkIsNotFollowed() throws IOException {
        Path link = Files.createSymbolicLink(root.resolve("link"), tree);
        FileTrees.delete(link);
        assertThat(root.toFile().list()).containsExactly("tree");
        assertThat(tree.resolve("a/file")).exists();
    }

    @Test
    @NotOnWindows("it needs POSIX permissions")
    void aFolderThatCannotBeRemovedStaysEmpty() throws IOException {
        protect(root);
        FileTrees.delete(tree);
        assertThat(tree).isEmptyDirectory();
    }

    @Test
    @NotOnWindows("it needs POSIX permissions")
    void aFileThatStaysFailsADeletionButNoCleanUp() {
        protect(tree.resolve("b"));
        FileTrees.cleanUp(tree);
        assertThat(tree.toFile().list()).containsExactly("b");
        assertThatIOException().isThrownBy(() -> FileTrees.delete(tree)).withMessageContaining("file");
    }
}
