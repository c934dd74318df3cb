package readis.site.recording;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The sources for which this program's class path has no current class. Compiling only these takes a fraction of the time
/// of all that an example uses.
///
/// @param folders those with a class that is not on the class path, such as a module's tests
/// @param edited the files whose class is on it, but was compiled from another text
/// @param affected these, and the files that name one of them: they may have inlined its constants
public record Outdated(List<Path> folders, List<Path> edited, List<Path> affected) {

    /// Examines source folders, whose paths are absolute.
    public static Outdated in(List<Path> sourceFolders) throws IOException {
        return in(sourceFolders, BuiltSources.ofThisProgram());
    }

    static Outdated in(List<Path> sourceFolders, Predicate<Path> isUnchanged) throws IOException {
        List<Path> unbuiltFolders = new ArrayList<>();
        List<Path> built = new ArrayList<>();
        for (Path folder : sourceFolders) {
            try (Stream<Path> files = Files.walk(folder)) {
                List<Path> sources = files.filter(file -> file.getFileName().toString().matches("\\w+\\.java")).toList();
                List<Path> withClass = sources.stream().filter(file -> isBuilt(folder.relativize(file))).toList();
                built.addAll(withClass);
                if (withClass.size() < sources.size()) {
                    unbuiltFolders.add(folder);
                }
            }
        }
        List<Path> edited = built.stream().filter(isUnchanged.negate()).toList();
        return new Outdated(unbuiltFolders, edited, affectedBy(edited, built));
    }

    private static boolean isBuilt(Path source) {
        return ClassLoader.getSystemResource(source.toString().replace('\\', '/').replace(".java", ".class")) != null;
    }

    private static List<Path> affectedBy(List<Path> edited, List<Path> sources) throws IOException {
        List<String> names = edited.stream().map(file -> file.getFileName().toString().replace(".java", "")).toList();
        List<Path> affected = new ArrayList<>();
        for (Path source : sources) {
            if (names.stream().anyMatch(Files.readString(source, StandardCharsets.ISO_8859_1)::contains)) {
                affected.add(source);
            }
        }
        return affected;
    }
}
