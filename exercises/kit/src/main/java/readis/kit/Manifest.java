package readis.kit;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import readis.kit.Exercise.ExerciseTask;
import readis.kit.Exercise.Kind;

/// Reads `exercise.properties`. What each line means is told in `exercises/kit/README.md`.
final class Manifest {

    static final String FILE = "exercise.properties";

    private static final int MOST_SECONDS = 20;

    private final Path file;
    private final IntPredicate isHidden;
    private final Properties all;

    private Manifest(Path file, IntPredicate isHidden, Properties all) {
        this.file = file;
        this.isHidden = isHidden;
        this.all = all;
    }

    /// The exercise in `folder`.
    static Exercise read(Path folder) {
        Properties lines = lines(folder.resolve(FILE));
        return new Manifest(folder.resolve(FILE), _ -> false, lines).exercise(folder);
    }

    /// The exercise in `folder`, with the lines that `overlay` adds to its manifest or puts in their place.
    /// New tasks are hidden, and so are those that `hasPrivateTests` accepts.
    static Exercise read(Path folder, Path overlay, IntPredicate hasPrivateTests) {
        Properties lines = lines(folder.resolve(FILE));
        Properties more = new Properties();
        more.putAll(lines);
        if (Files.exists(overlay.resolve(FILE))) {
            more.putAll(lines(overlay.resolve(FILE)));
        }
        return new Manifest(overlay.resolve(FILE), hasPrivateTests.or(task -> !lines.containsKey("task." + task)), more)
                .exercise(folder);
    }

    /// The items of one line of the manifest in `folder`.
    static List<String> list(Path folder, String key) {
        return new Manifest(folder.resolve(FILE), _ -> false, lines(folder.resolve(FILE))).list(key);
    }

    private static Properties lines(Path file) {
        Properties lines = new Properties();
        try (Reader reader = new StringReader(Sources.read(file))) {
            lines.load(reader);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return lines;
    }

    private Exercise exercise(Path folder) {
        String name = folder.toAbsolutePath().getFileName().toString();
        return new Exercise(folder, name.substring(0, name.indexOf('-')), value("title"),
                Kind.valueOf(value("kind").toUpperCase(Locale.ROOT)), value("module"), value("hours"),
                number("level"), all.getProperty("plant", ""), stub(), tasks());
    }

    /// The classes named as such, and those that some method is blanked of.
    private List<String> stub() {
        Set<String> classes = new TreeSet<>(list("stub"));
        classes.addAll(list("given"));
        classes.addAll(list("optional"));
        for (ExerciseTask task : tasks()) {
            task.blank().forEach(method -> classes.add(Method.parse(method).file()));
        }
        return List.copyOf(classes);
    }

    private List<ExerciseTask> tasks() {
        List<ExerciseTask> tasks = new ArrayList<>();
        for (int number = 1; all.containsKey("task." + number); number++) {
            String key = "task." + number;
            tasks.add(new ExerciseTask(number, value(key), number(key + ".points"), list(key + ".laws"),
                    all.getProperty(key + ".read", ""),
                    Stream.of(key + ".seconds", "seconds").filter(all::containsKey).findFirst().map(this::number)
                            .orElse(MOST_SECONDS),
                    list(key + ".blank"), list(key + ".remove"), isHidden.test(number)));
        }
        return tasks;
    }

    private String value(String key) {
        String value = all.getProperty(key);
        if (value == null) {
            throw new KitException("%s: '%s' is missing".formatted(file, key));
        }
        return value.strip();
    }

    private int number(String key) {
        if (!value(key).matches("\\d{1,6}")) {
            throw new KitException("%s: '%s' must be a whole number, not '%s'".formatted(file, key, value(key)));
        }
        return Integer.parseInt(value(key));
    }

    private List<String> list(String key) {
        return Arrays.stream(all.getProperty(key, "").split(",")).map(String::strip).filter(item -> !item.isEmpty())
                .toList();
    }
}
