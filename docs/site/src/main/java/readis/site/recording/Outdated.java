package readis.site.recording;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The sources for which this program's class path has no current class. Compiling only these takes a fraction of the time
/// of all that an example uses.
///
/// @param folders those with a class that is not on the class path, such as a module's tests
/// @param edited the files whose class is on it, but was compiled from another text
/// @param affected these, and the files that name one of them: they may have inlined its constants. If such a file
///        derives a constant of its own from one, the files that name it are affected too
public record Outdated(List<Path> folders, List<Path> edited, List<Path> affected) {

    /// The declaration of a constant, or an import through which it may get its value.
    private static final Pattern CONSTANT = Pattern.compile(
            "\\b(?:(?:boolean|byte|short|char|int|long|float|double|String) [A-Z][A-Z0-9_]* =|import static )[^;]*");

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
        Set<Path> withChangedConstants = new HashSet<>(edited);
        for (Path source : sources) {
            String text = Files.readString(source, StandardCharsets.ISO_8859_1);
            if (names.stream().anyMatch(text::contains)) {
                affected.add(source);
                if (CONSTANT.matcher(text).results().anyMatch(found -> names.stream().anyMatch(found.group()::contains))) {
                    withChangedConstants.add(source);
                }
            }
        }
        boolean isComplete = withChangedConstants.size() == edited.size();
        return isComplete ? affected : affectedBy(List.copyOf(withChangedConstants), sources);
    }
}
