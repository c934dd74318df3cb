package readis.kit;

import java.util.Optional;
import java.util.stream.Stream;

/// The classes that a submission must not replace: the graded tests, and all on the class path but the starter's.
///
/// @param trusted the graded tests, without any file of the student's
record ReservedClasses(Submission trusted) {

    /// In a file that does not parse, only the primary class counts, because the others may be nested ones.
    Optional<String> declaredIn(StudentFile file) {
        return file.types().stream().filter(type -> file.parses() || type.equals(file.primaryType()))
                .filter(type -> !trusted.exercise().stub().contains(type) && isReserved(type)).findFirst();
    }

    /// A name with `$` could replace a nested class, and one such as `Math` would hide `java.lang`'s from the tests.
    boolean isReserved(String type) {
        return type.contains("$") || trusted.has(type) || isOnClassPath(type)
                || isOnClassPath("java.lang." + StudentFile.simpleName(type));
    }

    private static boolean isOnClassPath(String type) {
        return Stream.of(".class", HandoutJars.WITHHELD)
                .anyMatch(ending -> ClassLoader.getSystemResource(type.replace('.', '/') + ending) != null);
    }
}
