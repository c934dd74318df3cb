package readis.kit;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.jar.JarFile;

/// What this program runs with, divided: the house, of which a student's class may replace a part, and all else.
///
/// @param house the rooms and the tests they share
/// @param others the kit and the libraries
record ClassPath(List<Path> house, List<Path> others) {

    /// Where the child is told what the house is, since there it is not on the class path of the process.
    static final String HOUSE_PROPERTY = "readis.kit.house";

    private static final String KIT = "readis/kit/Task.class";
    private static final String HOUSE = "readis/";

    private static ClassPath current;

    static synchronized ClassPath current() {
        if (current == null) {
            current = read();
        }
        return current;
    }

    /// Whether a jar or folder holds the tests of a module.
    static boolean hasTests(String entry) {
        return entry.endsWith("-tests.jar") || entry.endsWith("test-classes");
    }

    private static ClassPath read() {
        List<Path> house = new ArrayList<>();
        List<Path> others = new ArrayList<>();
        String entries = System.getProperty("java.class.path") + File.pathSeparator
                + System.getProperty(HOUSE_PROPERTY, "");
        Arrays.stream(entries.split(File.pathSeparator)).filter(entry -> !entry.isEmpty()).map(Path::of)
                .filter(Files::exists).map(Path::toAbsolutePath)
                .forEach(entry -> (isLoadedWithSubmission(entry) ? house : others).add(entry));
        if (others.stream().noneMatch(entry -> has(entry, KIT))) {
            throw new KitException("the kit is not on the class path");
        }
        return new ClassPath(List.copyOf(house), List.copyOf(others));
    }

    /// A native library is visible only to the class loader that loaded it, so the jars that load Lua go with the server.
    /// So do an exercise's tests in any package, or a planted bug could not replace one of their classes. The kit uses the
    /// report module in the test JVM too, and would not see it behind a submission.
    private static boolean isLoadedWithSubmission(Path entry) {
        return !has(entry, "readis/kit/") && !has(entry, "readis/report/") && (has(entry, HOUSE)
                || has(entry, "party/iroiro/") || has(entry, "com/badlogic/") || hasTests(entry.toString()));
    }

    /// All of it.
    List<Path> all() {
        List<Path> all = new ArrayList<>(house);
        all.addAll(others);
        return all;
    }

    static String joined(List<Path> entries) {
        return String.join(File.pathSeparator, entries.stream().map(Path::toString).toList());
    }

    private static boolean has(Path entry, String resource) {
        if (Files.isDirectory(entry)) {
            return Files.exists(entry.resolve(resource));
        }
        try (JarFile jar = new JarFile(entry.toFile())) {
            return jar.getEntry(resource) != null;
        } catch (IOException failed) {
            throw new KitException(
                    "cannot read %s: %s. Replace it with a complete copy".formatted(entry, failed.getMessage()));
        }
    }
}
