import java.io.File;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The running build. It calls the public methods of Maven's `MavenSession` by reflection, because compiling against them
/// would make Maven a dependency of the root pom, which every module inherits.
final class MavenBuild {

    /// Surefire's goal.
    static final String TEST_GOAL = "test";
    /// `MavenExecutionRequest.LOGGING_LEVEL_ERROR`, which `-q` selects.
    private static final int ERRORS_ONLY = 3;

    private final Object session;

    MavenBuild(Object session) {
        this.session = session;
    }

    /// The `-D` options. One that is added applies to the rest of the build, and is a system property of its tests.
    Properties options() {
        return (Properties) call(session, "getUserProperties");
    }

    boolean isQuiet() {
        return call(request(), "getLoggingLevel").equals(ERRORS_ONLY);
    }

    /// Whether `-e` asks for stack traces, or `--fail-never` for the status 0.
    boolean treatsFailuresSpecially() {
        return (Boolean) call(request(), "isShowErrors")
                || call(request(), "getReactorFailureBehavior").equals("FAIL_NEVER");
    }

    /// The folders of the selected modules, beginning with the root.
    List<Path> modules() {
        return projects().map(MavenBuild::folder).collect(Collectors.toList());
    }

    /// The properties of a module's pom. One that is set applies to the module's later goals.
    Properties properties(Path module) {
        return (Properties) call(projects().filter(project -> folder(project).equals(module)).findFirst().orElseThrow(),
                "getProperties");
    }

    boolean hasFailed() {
        return !errors().isEmpty();
    }

    List<String> errors() {
        return ((List<?>) call(call(session, "getResult"), "getExceptions")).stream()
                .map(error -> ((Throwable) error).getMessage()).collect(Collectors.toList());
    }

    void fail(String reason) {
        call(call(session, "getResult"), "addException", new Exception(reason));
    }

    /// Runs `check` after the last module, while it can still turn BUILD SUCCESS into BUILD FAILURE. The check that was
    /// added last runs first.
    void beforeVerdict(Runnable check) {
        on("sessionEnded", event -> check.run());
    }

    /// Passes the module's folder and the plugin's goal, such as `compile`, to `action`.
    ///
    /// @param event `mojoStarted`, `mojoSucceeded` or `mojoFailed`
    void onGoal(String event, BiConsumer<Path, String> action) {
        on(event, details -> action.accept(folder(call(details, "getProject")),
                (String) call(call(details, "getMojoExecution"), "getGoal")));
    }

    /// @param name a method of Maven's `ExecutionListener`
    private void on(String name, Consumer<Object> action) {
        Object original = call(request(), "getExecutionListener");
        Class<?> listener = method(request(), "getExecutionListener").getReturnType();
        InvocationHandler handler = (proxy, event, arguments) -> {
            if (event.getName().equals(name)) {
                action.accept(arguments[0]);
            }
            return event.invoke(original, arguments);
        };
        call(request(), "setExecutionListener",
                Proxy.newProxyInstance(listener.getClassLoader(), new Class<?>[] {listener}, handler));
    }

    private Stream<?> projects() {
        return ((List<?>) call(session, "getProjects")).stream();
    }

    private static Path folder(Object project) {
        return ((File) call(project, "getBasedir")).toPath();
    }

    private Object request() {
        return call(session, "getRequest");
    }

    private static Object call(Object target, String name, Object... arguments) {
        try {
            Method method = method(target, name);
            // The class of Maven's events is not public.
            method.setAccessible(true);
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException failed) {
            throw new IllegalStateException("Cannot call " + name + " in this version of Maven", failed);
        }
    }

    private static Method method(Object target, String name) {
        return Stream.of(target.getClass().getMethods()).filter(method -> method.getName().equals(name)).findFirst()
                .orElseThrow(() -> new IllegalStateException("This version of Maven has no " + name));
    }
}
