package readis.server.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.report.FileNames;
import readis.report.NotGraded;
import readis.report.OutputFiles;
import readis.report.Student;
import readis.report.SubmittedFiles;
import readis.report.SubmittedFiles.Entry;

/// Prepares the Java files in the copy of a submission, by the rules and with the notes of the exercises' grader.
///
/// Every file is converted to UTF-8. If `--build` runs `javac`, a class is also found under any file name, and a file that
/// the program does not use is emptied, so that a scratch file or a copy cannot break the build. Another build tool has
/// its own list of sources, and a framework may load classes that no code mentions.
final class JavaSources {

    private static final int MAX_BYTES = 1 << 20;
    private static final String BETWEEN_ARGUMENTS = "[\\s;&|'\"]+";
    /// The folder in `find src` or `cd src`.
    private static final Pattern TREE = Pattern.compile("\\b(?:find|cd) +['\"]?(?:\\./?)?((?:\\w[-\\w./]*)?)");
    /// What chapters 15 and 16 tell students to write beside their server.
    private static final Set<String> BOOKS_TESTS = Set.of("DictProperties", "Simulator", "Wire", "MemoryDisk");

    private final String build;
    private final List<JavaSource> all = new ArrayList<>();
    private final List<JavaSource> used = new ArrayList<>();
    /// Why each other version of a used class is skipped.
    private final Map<JavaSource, String> copies = new LinkedHashMap<>();

    private JavaSources(String build) {
        this.build = build;
    }

    /// Returns the notes for the card.
    ///
    /// @param build the command of `--build`, or an empty string
    /// @throws IOException if it is not clear which of several versions of a class counts
    static List<String> prepare(Path folder, List<String> command, String build) throws IOException {
        JavaSources sources = new JavaSources(build);
        String commands = String.join(" ", command) + " " + build;
        List<String> arguments = List.of(commands.replace("./", "").split(BETWEEN_ARGUMENTS, -1));
        Set<String> named = new HashSet<>(JavaSource.words(commands));
        try (SubmittedFiles files = SubmittedFiles.of(Student.of(folder))) {
            for (Entry entry : files.files()) {
                Path file = FileNames.resolve(folder, entry.name());
                if (!entry.isFile() || Files.size(file) > MAX_BYTES) {
                    continue;
                }
                if (entry.name().endsWith(".java")) {
                    sources.read(file, entry.name());
                } else if (arguments.contains(entry.name()) || entry.name().contains("META-INF/")) {
                    // A script or a manifest may be what names the main class.
                    named.addAll(JavaSource.words(SubmittedFiles.text(Files.readAllBytes(file))));
                }
            }
        }
        if (!JavaSource.words(build).contains("javac")) {
            return List.of();
        }
        sources.use(named);
        if (sources.mention("forName") || sources.mention("loadClass")) {
            // Reflection can load any class.
            sources.use(sources.all.stream().flatMap(source -> source.types().stream()).collect(Collectors.toSet()));
        }
        return sources.mention("main") ? sources.keepUsed() : List.of();
    }

    private boolean mention(String word) {
        return used.stream().anyMatch(source -> source.words().contains(word));
    }

    private void read(Path file, String name) throws IOException {
        String text = SubmittedFiles.text(Files.readAllBytes(file));
        write(file, text);
        if (!name.matches("(?s)(.*/)?(\\..*|(module|package)-info\\.java)")) {
            all.add(JavaSource.scan(file, name, text));
        }
    }

    /// Keeps the time of the file, on which a build tool may rely.
    private static void write(Path file, String text) throws IOException {
        long modified = file.toFile().lastModified();
        OutputFiles.write(file, text);
        file.toFile().setLastModified(modified);
    }

    private void use(Set<String> roots) throws IOException {
        Set<String> seen = new HashSet<>(roots);
        Deque<String> pending = new ArrayDeque<>(roots.stream().sorted().toList());
        while (!pending.isEmpty()) {
            String type = pending.remove();
            Map<String, List<JavaSource>> byPackage = all.stream().filter(source -> source.provides(type))
                    .collect(Collectors.groupingBy(JavaSource::packageName));
            for (List<JavaSource> versions : byPackage.values()) {
                for (JavaSource source : choose(type, versions)) {
                    if (!used.contains(source)) {
                        used.add(source);
                        source.words().stream().sorted().filter(seen::add).forEach(pending::add);
                    }
                }
            }
        }
    }

    /// One of the versions that the build compiles. If it names none, all stay, and the compiler finds the one it needs.
    private List<JavaSource> choose(String type, List<JavaSource> versions) throws IOException {
        List<JavaSource> built = versions.stream().filter(this::isInFolderOfBuild).toList();
        if (built.isEmpty()) {
            return versions;
        }
        JavaSource source = only(type, built);
        versions.forEach(other -> copies.putIfAbsent(other, source.name() + " has the same class, and was graded"));
        return List.of(source);
    }

    /// `javac src/*.java` compiles files in `src`, and `javac $(find src -name '*.java')` also those below it.
    private boolean isInFolderOfBuild(JavaSource source) {
        Matcher tree = TREE.matcher(build);
        if (tree.find()) {
            return source.name().startsWith(tree.group(1).replaceFirst("([^/])$", "$1/"));
        }
        return Stream.of(build.replace("./", "").split(BETWEEN_ARGUMENTS, -1)).filter(word -> word.endsWith(".java"))
                .map(word -> Pattern.quote(word.replaceFirst("[^/]*$", "*")).replace("*", "\\E[^/]*\\Q"))
                .anyMatch(source.name()::matches);
    }

    /// The outermost file that is named after the class, which is the one that the student compiled. If there is none,
    /// a file that is used anyway; or else all versions must have the same code.
    private JavaSource only(String type, List<JavaSource> versions) throws IOException {
        List<JavaSource> named = versions.stream().filter(source -> source.isNamedAfter(type)).toList();
        List<JavaSource> best = !named.isEmpty() ? named : versions.stream().anyMatch(used::contains)
                ? versions.stream().filter(used::contains).limit(1).toList() : versions;
        int depth = best.stream().mapToInt(source -> source.file().getNameCount()).min().orElseThrow();
        List<JavaSource> outermost = best.stream().filter(source -> source.file().getNameCount() == depth).toList();
        if (outermost.stream().map(JavaSource::code).distinct().count() > 1) {
            throw new NotGraded(NotGraded.Cause.VERSIONS, "it has different versions of %s: %s. Keep only one".formatted(
                    type, outermost.stream().map(JavaSource::name).collect(Collectors.joining(", "))));
        }
        return outermost.getFirst();
    }

    /// The student's tests, and the classes that only they use. Notes about files that every student hands in would hide
    /// the important ones.
    private List<JavaSource> tests() {
        List<JavaSource> rest = new ArrayList<>(all.stream()
                .filter(source -> !used.contains(source) && !copies.containsKey(source)).toList());
        List<JavaSource> tests = new ArrayList<>(rest.stream().filter(source -> ("/" + source.name()).contains("/test/")
                || BOOKS_TESTS.stream().anyMatch(source::isNamedAfter)).toList());
        for (int i = 0; i < tests.size(); i++) {
            rest.removeAll(tests);
            Set<String> words = tests.get(i).words();
            rest.stream().filter(source -> source.types().stream().anyMatch(words::contains)).forEach(tests::add);
        }
        return tests;
    }

    /// Files are emptied and not deleted, because the build may name them.
    private List<String> keepUsed() throws IOException {
        Map<String, List<String>> skipped = new LinkedHashMap<>();
        List<JavaSource> tests = tests();
        for (JavaSource source : all) {
            if (tests.contains(source)) {
                write(source.file(), "");
            } else if (!used.contains(source)) {
                write(source.file(), "");
                skipped.computeIfAbsent(copies.getOrDefault(source, "the graded code does not use it"),
                        _ -> new ArrayList<>()).add(source.name());
            } else if (source.publicType().filter(type -> !source.isNamedAfter(type)).isPresent()) {
                Path proper = FileNames.resolve(source.file().getParent(), source.publicType().orElseThrow() + ".java");
                if (!Files.exists(proper, LinkOption.NOFOLLOW_LINKS)) {
                    Files.createFile(Files.move(source.file(), proper).resolveSibling(source.file().getFileName()));
                }
            }
        }
        return skipped.entrySet().stream()
                .flatMap(group -> SubmittedFiles.ignored(group.getValue(), group.getKey()).stream()).toList();
    }
}
