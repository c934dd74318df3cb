package readis.kit;

import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationElement;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;

/// A test that one of an overlay's classes promises, so that the [OverlayCheck] can require it to run.
sealed interface ExpectedMethod {

    String MARKS_A_TEST = ".*/(Task|Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate|Property|Example);";

    /// Whether it is this test, which has run and is given as `Class.method`.
    boolean matches(String test);

    /// For the instructor.
    String name();

    record OfClass(String type, String method) implements ExpectedMethod {

        @Override
        public boolean matches(String test) {
            return test.equals(name());
        }

        @Override
        public String name() {
            return type + "." + method;
        }
    }

    /// An abstract class's test runs under the name of a subclass.
    record OfAnySubclass(String name) implements ExpectedMethod {

        @Override
        public boolean matches(String test) {
            return test.endsWith("." + name);
        }
    }

    /// A class that only inherits tests must run at least one.
    record AnyInherited(String name) implements ExpectedMethod {

        @Override
        public boolean matches(String test) {
            return test.startsWith(name + ".");
        }
    }

    static List<ExpectedMethod> in(ClassModel type) {
        boolean isAbstract = type.flags().has(AccessFlag.ABSTRACT);
        String name = type.thisClass().asInternalName().replaceFirst(".*/", "");
        List<String> declared = declaredTests(type);
        List<String> methods = new ArrayList<>(declared);
        methods.addAll(selectedTests(type));
        List<ExpectedMethod> tests = new ArrayList<>();
        for (String method : methods) {
            tests.add(isAbstract ? new OfAnySubclass(method) : new OfClass(name, method));
        }
        if (!isAbstract && declared.isEmpty() && extendsATestClass(type)) {
            tests.add(new AnyInherited(name));
        }
        return tests;
    }

    private static List<String> declaredTests(ClassModel type) {
        List<String> names = new ArrayList<>();
        for (MethodModel method : type.methods()) {
            if (!marks(method).isEmpty()) {
                names.add(method.methodName().stringValue());
            }
        }
        return names;
    }

    /// The methods that the class's own `@Task` lists by name.
    private static List<String> selectedTests(ClassModel type) {
        List<AnnotationElement> elements = marks(type).stream().flatMap(task -> task.elements().stream()).toList();
        List<String> names = new ArrayList<>();
        for (AnnotationElement element : elements) {
            if (element.value() instanceof AnnotationValue.OfArray only) {
                only.values().forEach(method -> names.add(((AnnotationValue.OfString) method).stringValue()));
            }
        }
        return names;
    }

    private static boolean extendsATestClass(ClassModel type) {
        return type.superclass().filter(parent -> parent.asInternalName().matches(".*(Test|Properties)")).isPresent();
    }

    private static List<Annotation> marks(AttributedElement element) {
        return element.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
                .flatMap(found -> found.annotations().stream())
                .filter(annotation -> annotation.className().stringValue().matches(MARKS_A_TEST)).toList();
    }
}
