package readis.kit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import readis.report.FileNames;
import readis.report.Student;
import readis.report.Student.Part;

/// A student's repository as a submission of one exercise, for [Places] to search as it does a class's. Build output, data
/// and the course's own sources are left out, because they hold no work and could exceed a submission's limits.
record RepositoryFiles(List<Part> parts) {

    /// The files by which [CourseCopy] recognizes a folder.
    private static final Set<String> LANDMARKS = Set.of(Manifest.FILE, "pom.xml");

    static RepositoryFiles of(Exercise exercise, Path repository) {
        List<Part> parts = new ArrayList<>();
        parts.add(new Part(exercise.folder().resolve(Manifest.FILE),
                "exercises/" + exercise.folder().getFileName() + "/" + Manifest.FILE));
        parts.add(new Part(repository.resolve(exercise.workFolder()), exercise.workFolder()));
        if (exercise.isOnTinyRedis()) {
            parts.add(new Part(repository.resolve(CourseCopy.TINY), CourseCopy.TINY));
        }
        addOtherPlaces(repository, "", parts);
        return new RepositoryFiles(parts.stream().filter(part -> Files.exists(part.path())).toList());
    }

    private static void addOtherPlaces(Path folder, String prefix, List<Part> parts) {
        for (Path child : Sources.children(folder)) {
            String name = Part.of(child).name();
            if (CourseCopy.isHidden(name + "/") || CourseCopy.isOwnSource(prefix + name + "/")
                    || Files.isSymbolicLink(child) || !Files.isReadable(child)) {
                continue;
            }
            if (Files.isDirectory(child)) {
                addOtherPlaces(child, prefix + name + "/", parts);
            } else if (name.toLowerCase(Locale.ROOT).endsWith(".java") || FileNames.isZip(name)
                    || LANDMARKS.contains(name)) {
                parts.add(new Part(child, prefix + name));
            }
        }
    }

    Student all() {
        return new Student("", parts, List.of());
    }

    Student withoutZips() {
        return new Student("", parts.stream().filter(part -> !FileNames.isZip(part.name())).toList(), List.of());
    }
}
