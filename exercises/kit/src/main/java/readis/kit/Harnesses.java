package readis.kit;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.attribute.SourceFileAttribute;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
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

    /// Empty if none of the submission's files has been compiled to this class.
    private Optional<Path> source(ClassModel type) {
        Optional<SourceFileAttribute> file = type.findAttribute(Attributes.sourceFile());
        if (file.isEmpty()) {
            return Optional.empty();
        }
        String folder = type.thisClass().asInternalName().replaceFirst("[^/]*$", "");
        for (String root : List.of(Sources.MAIN, Sources.TEST)) {
            String path = root + "/" + folder + file.get().sourceFile().stringValue();
            if (submission.files().containsKey(path)) {
                return Optional.of(submission.files().get(path));
            }
        }
        return Optional.empty();
    }

    private List<CompileError> errors() {
        Set<String> allowed = allowedClasses();
        // A file with several classes may have the same error in each.
        Set<CompileError> errors = new LinkedHashSet<>();
        for (ClassModel type : own) {
            Optional<String> forbidden = firstForbiddenClass(type, allowed);
            if (forbidden.isPresent()) {
                errors.add(error(source(type).orElseThrow(), forbidden.get()));
            }
        }
        return List.copyOf(errors);
    }

    /// The harnesses, the test code in their signatures, and the student's own classes, by names such as `readis/seed/Seed`.
    private Set<String> allowedClasses() {
        List<String> harnesses = Stream.concat(ALWAYS.stream(), submission.exercise().harnesses().stream())
                .map(name -> name.replace('.', '/')).toList();
        Set<String> allowed = new HashSet<>();
        for (String name : ClassFiles.reachable(harnesses, this::testCode, ClassFiles::exposed).keySet()) {
            allowed.add(ClassFiles.outermost(name));
        }
        own.forEach(type -> allowed.add(type.thisClass().asInternalName()));
        return allowed;
    }

    private Optional<String> firstForbiddenClass(ClassModel user, Set<String> allowed) {
        for (String used : ClassFiles.used(user)) {
            String name = ClassFiles.outermost(used);
            boolean isInUnnamedPackage = !name.contains("/");
            if (!isInUnnamedPackage && !allowed.contains(name) && testCode(name).isPresent()) {
                return Optional.of(name);
            }
        }
        return Optional.empty();
    }

    private CompileError error(Path file, String name) {
        List<String> harnesses = submission.exercise().harnesses().stream().map(StudentFile::simpleName).toList();
        // In the exercise's own folder, a helper that the student has added is among the graded tests.
        String remedy = graded.containsKey(name) ? ". If you wrote that class, move it into this file" : "";
        String advice = harnesses.isEmpty() ? "Do not use it" : "You may use " + String.join(", ", harnesses);
        String message = "%s %s. %s%s".formatted(name.replace('/', '.'), REFUSAL, advice, remedy);
        return new CompileError(file.toString(), 0, 0, message, "");
    }

    /// The class file, if it belongs to the graded tests, to the kit or to the tests of a module.
    private Optional<byte[]> testCode(String name) {
        if (graded.containsKey(name)) {
            return Optional.of(graded.get(name));
        }
        if (!name.startsWith("readis/")) {
            return Optional.empty();
        }
        URL file = ClassLoader.getSystemResource(name + ".class");
        if (file == null) {
            return Optional.empty();
        }
        String jarOrFolder = file.toString().replaceFirst("!?/" + Pattern.quote(name) + "\\.class$", "");
        boolean isTestCode = name.startsWith("readis/kit/") || ClassPath.hasTests(jarOrFolder);
        return isTestCode ? Optional.of(Sources.bytes(file)) : Optional.empty();
    }
}
