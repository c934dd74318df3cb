package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A student's backup in the folder `exercises` is not a further exercise.
class ExerciseFoldersTest {

    @TempDir
    private Path root;

    @ParameterizedTest
    @ValueSource(strings = {"99z-counting-old", "99z-bak", "Copy of 99z-counting", "old-99z", "backup"})
    void aBackupIsNoExercise(String name) throws IOException {
        ToyCourse toy = ToyCourse.in(root);
        StudentRepository.copy(toy.folder(), toy.folder().resolveSibling(name));
        Sources.write(root.resolve("exercises/README.md"), "[99z](99z-counting/README.md)");
        assertThat(toy.course().exercises()).extracting(Exercise::folder).containsExactly(toy.folder());

        Sources.write(root.resolve("exercises/README.md"), "The next handout");
        Sources.write(root.resolve(ExerciseFolders.PACKAGED + "99z-counting"), "");
        assertThat(toy.exercise().folder()).isEqualTo(toy.folder());
    }

    @Test
    void aCopyCanBeNamedOrGivenItsOwnId() throws IOException {
        ToyCourse toy = ToyCourse.in(root);
        Path copy = toy.folder().resolveSibling("99z-counting-2");
        StudentRepository.copy(toy.folder(), copy);
        StudentRepository.copy(toy.folder(), copy.resolveSibling("98z-counting"));
        assertThat(toy.course().exercises()).extracting(Exercise::id).containsExactly("98z", "99z");
        assertThat(toy.course().exercise("99z-counting-2").folder()).isEqualTo(copy);
        assertThat(toy.course().exerciseIn(copy).folder()).isEqualTo(copy);
    }
}
