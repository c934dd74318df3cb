package readis.site.recording;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The main class of an example's JVM. It calls the `@Test` method itself, because JUnit would take longer to start than
/// the example takes to run. The [Inspector] calls the other methods through the debugger.
final class ExampleMain {

    private static final Duration CPU_LIMIT = Duration.ofSeconds(20);

    private static ValueText values;
    /// The debugger holds a result only weakly, so this keeps it from being collected before it is read.
    private static String lastResult;

    private final String testClass;
    private final Path outcomeFile;

    private ExampleMain(String testClass, Path outcomeFile) {
        this.testClass = testClass;
        this.outcomeFile = outcomeFile;
    }

    /// @param arguments the test's class, and a file for its outcome. That is empty if the test passes. Otherwise it has
    ///     the rest of a sentence, and then the test's line numbers on the stack, one per line and the innermost first.
    static void main(String[] arguments) {
        // Otherwise an endless example would outlive a site build that was killed.
        ProcessHandle.current().parent().map(ProcessHandle::onExit).ifPresent(exit -> Thread.ofPlatform().start(() -> {
            exit.join();
            System.exit(1);
        }));
        ExampleMain main = new ExampleMain(arguments[0], Path.of(arguments[1]));
        Thread test = Thread.currentThread();
        Thread.ofPlatform().daemon().start(() -> main.watch(test));
        try {
            run(Class.forName(arguments[0]));
            main.exit("");
        } catch (ReflectiveOperationException | LinkageError | IllegalArgumentException failure) {
            main.fail(Objects.requireNonNullElse(failure.getCause(), failure));
        }
    }

    private void watch(Thread test) {
        try {
            EndlessLoop.await(test, CPU_LIMIT).ifPresent(loop -> exit(loop + linesOfTest(test.getStackTrace())));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void fail(Throwable cause) {
        // After a loop that has filled the heap, this frees the test's objects.
        values = null;
        String message = cause.toString().replaceFirst("^[\\w.]+\\.", "").replaceAll("\\s+", " ").strip();
        String place = cause instanceof AssertionError ? "" : ", in " + EndlessLoop.place(List.of(cause.getStackTrace()));
        exit("fails: " + message + place + linesOfTest(cause.getStackTrace()));
    }

    private String linesOfTest(StackTraceElement[] stack) {
        return Stream.of(stack).filter(frame -> frame.getClassName().equals(testClass))
                .map(frame -> "\n" + frame.getLineNumber()).collect(Collectors.joining());
    }

    private synchronized void exit(String outcome) {
        try {
            Files.writeString(outcomeFile, outcome);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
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
