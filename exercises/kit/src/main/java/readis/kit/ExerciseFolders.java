package readis.kit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/// Tells a course's exercises from a student's backups of them, such as `exercises/01a-old`. A backup has a manifest too,
/// and when students grade themselves, their repository is the course.
record ExerciseFolders(Course course) {

    /// Where a handout has an empty file with the name of each of the course's exercises. Its index lists only its own,
    /// but it may be unpacked over other handouts.
    static final String PACKAGED = Starter.LIBRARY + "folders/";

    /// With the backups. A name without a hyphen gives no ID.
    List<Path> all() {
        return Sources.children(course.folder()).stream()
                .filter(folder -> name(folder).contains("-") && Files.exists(folder.resolve(Manifest.FILE))).toList();
    }

    List<Path> originals() {
        List<Path> all = all();
        Comparator<Path> order = Comparator.comparing((Path folder) -> !isListed(folder))
                .thenComparing(folder -> !hasUsualId(folder)).thenComparingInt(folder -> name(folder).length());
        return all.stream().filter(folder -> isListed(folder)
                || all.stream().noneMatch(other -> mayBeCopy(folder, other) && order.compare(other, folder) < 0)).toList();
    }

    /// An instructor's new exercise also begins as a copy, but it has an ID of its own.
    private static boolean mayBeCopy(Path folder, Path other) {
        return hasUsualId(folder) ? name(other).startsWith(name(folder).substring(0, name(folder).indexOf('-') + 1))
                : Manifest.list(folder, "title").equals(Manifest.list(other, "title"));
    }

    private boolean isListed(Path folder) {
        Path index = course.folder().resolve("README.md");
        return Files.exists(course.root().resolve(PACKAGED).resolve(folder.getFileName()))
                || (Files.exists(index) && Sources.read(index).contains("(" + name(folder) + "/README.md"));
    }

    private static boolean hasUsualId(Path folder) {
        return name(folder).matches("\\d\\d[a-z]-.*");
    }

    private static String name(Path folder) {
        return folder.getFileName().toString();
    }
}
