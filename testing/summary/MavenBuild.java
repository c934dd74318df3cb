import java.io.File;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The running build. It calls the public methods of Maven's `MavenSession` by reflection, because compiling against them
/// would make Maven a dependency of the root pom, which every module inherits.
final class MavenBuild {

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

    /// The folders of the selected modules, beginning with the root.
    List<Path> modules() {
        return ((List<?>) call(session, "getProjects")).stream()
                .map(project -> ((File) call(project, "getBasedir")).toPath()).collect(Collectors.toList());
    }

    boolean hasFailed() {
        return (Boolean) call(call(session, "getResult"), "hasExceptions");
    }

    void fail(String reason) {
        call(call(session, "getResult"), "addException", new Exception(reason));
    }

    /// Runs `check` after the last module, while it can still turn BUILD SUCCESS into BUILD FAILURE.
    void beforeVerdict(Runnable check) {
        Object original = call(request(), "getExecutionListener");
        Class<?> listener = method(request(), "getExecutionListener").getReturnType();
        InvocationHandler handler = (proxy, event, arguments) -> {
            if (event.getName().equals("sessionEnded")) {
                check.run();
            }
            return event.invoke(original, arguments);
        };
        call(request(), "setExecutionListener",
                Proxy.newProxyInstance(listener.getClassLoader(), new Class<?>[] {listener}, handler));
    }

    private Object request() {
        return call(session, "getRequest");
    }

    private static Object call(Object target, String name, Object... arguments) {
        try {
            return method(target, name).invoke(target, arguments);
        } catch (ReflectiveOperationException failed) {
            throw new IllegalStateException("Cannot call " + name + " in this version of Maven", failed);
        }
    }

    private static Method method(Object target, String name) {
        return Stream.of(target.getClass().getMethods()).filter(method -> method.getName().equals(name)).findFirst()
                .orElseThrow(() -> new IllegalStateException("This version of Maven has no " + name));
    }
}
