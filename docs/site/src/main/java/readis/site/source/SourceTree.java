package readis.site.source;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import readis.site.Project;
import readis.site.recording.Outdated;

/// Chooses the files of the source browser: each module's main sources, and its tests that a page links. The index of laws
/// links every test of a law.
final class SourceTree {

    /// These are the course's tools, not Redis, and need libraries that the site does not have.
    private static final List<String> LEFT_OUT = List.of("docs/site", "exercises", "testing/mutation-sample");
    private static final List<String> SOURCE_FOLDERS = List.of("src/main/java", "src/test/java");

    private final Project project;
    private final List<Path> modules;
    private final List<Path> indexedFolders;
    private final Set<Path> javaFiles = new TreeSet<>();
    private final List<SourceFile> resources = new ArrayList<>();

    /// @param linked the files that the pages link
    SourceTree(Project project, Collection<Path> linked) throws IOException {
        this.project = project;
        modules = project.modules().stream().map(Path::of)
                .filter(module -> LEFT_OUT.stream().noneMatch(module::startsWith)).toList();
        for (Path module : modules) {
            for (Path file : filesBelow(module.resolve("src/main"))) {
                if (isJava(file)) {
                    javaFiles.add(file);
                } else {
                    addResource(file);
                }
            }
        }
        indexedFolders = sourceFolders();
        linked.stream().filter(file -> isJava(file) && indexedFolders.stream().anyMatch(file::startsWith))
                .filter(project::exists).forEach(javaFiles::add);
    }

    /// Only `files`, and the sources that they need from their own folders or that the class path lacks. The names of other
    /// classes get no links.
    SourceTree(SourceTree whole, Collection<Path> files) throws IOException {
        project = whole.project;
        modules = whole.modules;
        resources.addAll(whole.resources);
        whole.javaFiles.stream().filter(files::contains).forEach(javaFiles::add);
        Outdated outdated = Outdated.in(sourceFolders().stream().map(root()::resolve).toList());
        List<Path> current = Stream.concat(javaFiles.stream(), outdated.edited().stream().map(root()::relativize)).toList();
        indexedFolders = sourceFolders().stream().filter(folder -> outdated.folders().contains(root().resolve(folder))
                || current.stream().anyMatch(file -> file.startsWith(folder))).toList();
    }

    private static boolean isJava(Path file) {
        return file.toString().endsWith(".java");
    }

    private void addResource(Path file) {
        boolean isPicture = file.toString().matches(".*\\.(svg|png)");
        if (!isPicture && file.toString().replace('\\', '/').contains("/src/main/resources/")) {
            resources.add(new SourceFile(file, new String(project.bytes(file), StandardCharsets.UTF_8)));
        }
    }

    /// Without hidden files, such as an editor's.
    private List<Path> filesBelow(Path folder) throws IOException {
        if (!project.isFolder(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(root().resolve(folder))) {
            return files.filter(file -> Files.isRegularFile(file) && !file.getFileName().toString().startsWith("."))
                    .map(root()::relativize).sorted().toList();
        }
    }

    Path root() {
        return project.root();
    }

    /// In the order of the build.
    List<Path> modules() {
        return modules;
    }

    /// The innermost module that holds a file.
    Optional<Path> moduleOf(Path file) {
        return modules.stream().filter(file::startsWith).max(Comparator.comparingInt(Path::getNameCount));
    }

    List<Path> sourceFolders() {
        return modules.stream().flatMap(module -> SOURCE_FOLDERS.stream().map(module::resolve))
                .filter(project::isFolder).toList();
    }

    /// Where javac looks for the sources that [#javaFiles] need.
    List<Path> indexedFolders() {
        return indexedFolders;
    }

    Set<Path> javaFiles() {
        return javaFiles;
    }

    List<SourceFile> resources() {
        return resources;
    }
}
