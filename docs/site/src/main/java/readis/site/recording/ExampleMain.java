package readis.site.recording;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/// The main class of an example's JVM. It calls the `@Test` method itself, because JUnit would take longer to start than
/// the example takes to run. The [Inspector] calls the other methods through the debugger.
final class ExampleMain {

    private static ValueText values;
    /// The debugger holds a result only weakly, so this keeps it from being collected before it is read.
    private static String lastResult;

    private ExampleMain() {
    }

    /// @param arguments the test's class, and a file for its failure, which is left empty if the test passes
    static void main(String[] arguments) throws IOException {
        // Otherwise an endless example would outlive a site build that was killed.
        ProcessHandle.current().parent().map(ProcessHandle::onExit).ifPresent(exit -> Thread.ofPlatform().start(() -> {
            exit.join();
            System.exit(1);
        }));
        String outcome = "";
        try {
            run(Class.forName(arguments[0]));
        } catch (ReflectiveOperationException | LinkageError | IllegalArgumentException failure) {
            Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
            outcome = cause.toString().replaceFirst("^[\\w.]+\\.", "").replaceAll("\\s+", " ").strip();
        }
        Files.writeString(Path.of(arguments[1]), outcome);
        System.exit(0);
    }

    private static void run(Class<?> type) throws ReflectiveOperationException {
        Constructor<?> constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        Object test = constructor.newInstance();
        values = new ValueText(test);
        Method story = Stream.of(type.getDeclaredMethods()).filter(ExampleMain::isTest).findFirst()
                .orElseThrow(() -> new NoSuchMethodException("no method has @Test"));
        story.setAccessible(true);
        story.invoke(test);
    }

    private static boolean isTest(Method method) {
        return Stream.of(method.getAnnotations()).anyMatch(found -> found.annotationType().getSimpleName().equals("Test"));
    }

    static String describe(Object value) {
        return keep(values.of(value));
    }

    static String describeNumber(long number) {
        return keep(values.of(number));
    }

    static String name(Object value) {
        return keep(values.nameOf(value).orElse(""));
    }

    private static String keep(String result) {
        lastResult = result;
        return lastResult;
    }
}
