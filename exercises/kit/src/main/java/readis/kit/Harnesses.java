package readis.kit;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Keeps Readis's tests and the graded tests away from a student's code, which could otherwise inherit a whole solution.
///
/// Of all test code, a student may use the *harnesses* that the manifest names, and the types in their signatures.
/// The unnamed package is open too, because it holds TinyRedis, which is the subject of some exercises.
final class Harnesses {

    static final String REFUSAL = "is test code that this exercise does not provide";

    private static final List<String> ALWAYS = List.of("readis.seed.Seed", "readis.build.Await");

    private final Submission submission;
    private final Map<String, byte[]> graded = new TreeMap<>();
    private final List<ClassModel> own = new ArrayList<>();

    private Harnesses(Submission submission) {
        this.submission = submission;
    }

    /// An error for each of the student's files that uses other test code.
    ///
    /// @param folders the compiled submission and tests
    static List<CompileError> errors(Submission submission, List<Path> folders) {
        Harnesses check = new Harnesses(submission);
        folders.forEach(folder -> ClassFiles.in(folder).forEach(check::add));
        return check.errors();
    }

    private void add(String name, byte[] bytes) {
        ClassModel type = ClassFile.of().parse(bytes);
        if (source(type).filter(submission::isStudents).isPresent()) {
            own.add(type);
        } else {
            graded.put(name, bytes);
        }
    }

    private Optional<Path> source(ClassModel type) {
        String folder = type.thisClass().asInternalName().replaceFirst("[^/]*$", "");
        return type.findAttribute(Attributes.sourceFile()).flatMap(file -> Stream.of(Sources.MAIN, Sources.TEST)
                .map(root -> root + "/" + folder + file.sourceFile().stringValue())
                .filter(submission.files()::containsKey).map(submission.files()::get).findFirst());
    }

    private List<CompileError> errors() {
        List<String> named = Stream.concat(ALWAYS.stream(), submission.exercise().harnesses().stream())
                .map(name -> name.replace('.', '/')).toList();
        Set<String> allowed = ClassFiles.reachable(named, this::testCode, ClassFiles::exposed).keySet().stream()
                .map(ClassFiles::outermost).collect(Collectors.toCollection(HashSet::new));
        own.forEach(type -> allowed.add(type.thisClass().asInternalName()));
        return own.stream().flatMap(type -> ClassFiles.used(type).stream().map(ClassFiles::outermost)
                .filter(name -> name.contains("/") && !allowed.contains(name) && testCode(name).isPresent()).limit(1)
                .map(name -> error(source(type).orElseThrow(), name))).distinct().toList();
    }

    private CompileError error(Path file, String name) {
        List<String> harnesses = submission.exercise().harnesses().stream().map(StudentFile::simpleName).toList();
        // In the exercise's own folder, a helper that the student has added is among the graded tests.
        String remedy = graded.containsKey(name) ? ". If you wrote that class, move it into this file" : "";
        return new CompileError(file.toString(), 0, 0, "%s %s. %s%s".formatted(name.replace('/', '.'), REFUSAL,
                harnesses.isEmpty() ? "Do not use it" : "You may use " + String.join(", ", harnesses), remedy), "");
    }

    /// The class file, if it belongs to the graded tests, to the kit or to the tests of a module.
    private Optional<byte[]> testCode(String name) {
        if (graded.containsKey(name) || !name.startsWith("readis/")) {
            return Optional.ofNullable(graded.get(name));
        }
        return Optional.ofNullable(ClassLoader.getSystemResource(name + ".class"))
                .filter(url -> name.startsWith("readis/kit/")
                        || ClassPath.hasTests(url.toString().replaceFirst("!?/" + Pattern.quote(name) + "\\.class$", "")))
                .map(Sources::bytes);
    }
}
