package readis.kit;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;

/// Tells the tests in a test jar from the code that supports them: harnesses, generators, hooks and listeners.
///
/// A test declares or inherits a method that JUnit or jqwik would run, or encloses a class that does. The class files are
/// parsed, not loaded, because some need libraries that the grader lacks.
final class TestClasses {

    private TestClasses() {
    }

    /// The top-level classes that are tests.
    ///
    /// @param classes class files, by names such as `readis/storage/DictTest`
    static Set<String> among(Map<String, byte[]> classes) {
        return classes.keySet().stream().filter(name -> withSupertypes(name, classes).anyMatch(TestClasses::declaresTest))
                .map(ClassFiles::outermost).collect(Collectors.toSet());
    }

    private static Stream<ClassModel> withSupertypes(String name, Map<String, byte[]> classes) {
        return ClassFiles.reachable(List.of(name), type -> Optional.ofNullable(classes.get(type)), TestClasses::supertypes)
                .values().stream().map(ClassFile.of()::parse);
    }

    private static Stream<String> supertypes(ClassModel type) {
        return Stream.concat(type.superclass().stream(), type.interfaces().stream()).map(ClassEntry::asInternalName);
    }

    private static boolean declaresTest(ClassModel type) {
        return type.methods().stream()
                .flatMap(method -> method.findAttribute(Attributes.runtimeVisibleAnnotations()).stream())
                .flatMap(attribute -> attribute.annotations().stream())
                .anyMatch(annotation -> marksTest(annotation.className().stringValue()));
    }

    /// Every engine's annotations for tests are, directly or not, annotated with [Testable].
    private static boolean marksTest(String descriptor) {
        String name = descriptor.substring(1, descriptor.length() - 1).replace('/', '.');
        try {
            return AnnotationSupport.isAnnotated(Class.forName(name, false, TestClasses.class.getClassLoader()),
                    Testable.class);
        } catch (ClassNotFoundException ofAnotherLibrary) {
            return false;
        }
    }
}
