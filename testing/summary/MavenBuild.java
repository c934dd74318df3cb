import java.io.File;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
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
    /// Maven's `MavenProject` for each module's folder.
    private final Map<Path, Object> projects = new LinkedHashMap<>();
    /// Each module's folder, by its [#coordinates].
    private final Map<String, Path> folders = new HashMap<>();

    MavenBuild(Object session) {
        this.session = session;
        elements(call(session, "getProjects")).forEach(project -> projects.put(folder(project), project));
        projects.forEach((folder, project) -> folders.put(coordinates(project), folder));
    }

    /// The `-D` options. One that is added applies to the rest of the build, and is a system property of its tests.
    Properties options() {
        return (Properties) call(session, "getUserProperties");
    }

    boolean isSet(String option) {
        return Boolean.parseBoolean(options().getProperty(option));
    }

    /// Also looks where a plugin does: in the JVM's properties, and in those of the pom and the user's settings.
    boolean isSet(Path module, String option) {
        String fallback = System.getProperty(option, properties(module).getProperty(option));
        return Boolean.parseBoolean(options().getProperty(option, fallback));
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
        return List.copyOf(projects.keySet());
    }

    /// The properties of a module's pom. One that is set applies to the module's later goals.
    Properties properties(Path module) {
        return (Properties) call(project(module), "getProperties");
    }

    /// The module's pom and those of its parents.
    List<Path> poms(Path module) {
        List<Path> poms = new ArrayList<>();
        for (Object project = project(module); project != null; project = call(project, "getParent")) {
            poms.add(folder(project).resolve("pom.xml"));
        }
        return poms;
    }

    /// The modules that `module` depends on, directly or not, in any scope.
    List<Path> upstream(Path module) {
        return elements(call(call(session, "getProjectDependencyGraph"), "getUpstreamProjects", project(module), true))
                .map(MavenBuild::folder).collect(Collectors.toList());
    }

    /// The jars of other modules that the main classes are compiled against. A pom may put a jar of tests among them.
    Set<Path> compileJars(Path module) {
        Set<Path> jars = new HashSet<>();
        addCompileJars(module, jars);
        return jars;
    }

    private void addCompileJars(Path module, Set<Path> jars) {
        elements(call(project(module), "getDependencies")).forEach(dependency -> {
            Path needed = folders.get(coordinates(dependency));
            if (needed != null && !List.of("test", "runtime").contains(String.valueOf(call(dependency, "getScope")))) {
                boolean isOfTests =
                        "test-jar".equals(call(dependency, "getType")) || "tests".equals(call(dependency, "getClassifier"));
                if (jars.add(jar(needed, isOfTests ? "-tests" : ""))) {
                    addCompileJars(needed, jars);
                }
            }
        });
    }

    private static String coordinates(Object projectOrDependency) {
        return call(projectOrDependency, "getGroupId") + ":" + call(projectOrDependency, "getArtifactId");
    }

    /// The jars that Maven has resolved for the module's latest goal.
    List<File> libraries(Path module) {
        return elements(call(project(module), "getArtifacts")).map(artifact -> (File) call(artifact, "getFile"))
                .filter(file -> file.getName().endsWith(".jar")).collect(Collectors.toList());
    }

    /// The files and folders from which the main classes and resources are built.
    List<Path> sources(Path module) {
        return sources(module, "getCompileSourceRoots", "getResources");
    }

    List<Path> testSources(Path module) {
        return sources(module, "getTestCompileSourceRoots", "getTestResources");
    }

    private List<Path> sources(Path module, String roots, String resources) {
        Stream<Path> java = elements(call(project(module), roots)).map(root -> module.resolve((String) root));
        Stream<Path> others = elements(call(project(module), resources)).flatMap(resource -> included(module, resource));
        return Stream.concat(java, others).collect(Collectors.toList());
    }

    /// A pattern such as `stages/*.md` stands for its whole folder.
    private static Stream<Path> included(Path module, Object resource) {
        Path folder = module.resolve((String) call(resource, "getDirectory"));
        List<?> patterns = (List<?>) call(resource, "getIncludes");
        return patterns.isEmpty() ? Stream.of(folder)
                : patterns.stream().map(pattern -> folder.resolve(((String) pattern).replaceFirst("[^/]*[*?].*", "")));
    }

    Path target(Path module) {
        return Path.of((String) call(call(project(module), "getBuild"), "getDirectory"));
    }

    /// @param suffix empty, or `-tests`
    Path jar(Path module, String suffix) {
        return target(module).resolve(call(call(project(module), "getBuild"), "getFinalName") + suffix + ".jar");
    }

    boolean hasFailed() {
        return !errors().isEmpty();
    }

    List<String> errors() {
        return elements(call(call(session, "getResult"), "getExceptions")).map(error -> withCauses((Throwable) error))
                .collect(Collectors.toList());
    }

    /// Only a cause may say what went wrong, such as "Unknown host".
    private static String withCauses(Throwable error) {
        StringBuilder text = new StringBuilder(String.valueOf(error.getMessage()));
        for (Throwable cause = error.getCause(); cause != null; cause = cause.getCause()) {
            if (cause.getMessage() != null && text.indexOf(cause.getMessage()) < 0) {
                text.append(": ").append(cause.getMessage());
            }
        }
        return text.toString();
    }

    void fail(String reason) {
        call(call(session, "getResult"), "addException", new Exception(reason));
    }

    /// Runs `check` after the last module, while it can still turn BUILD SUCCESS into BUILD FAILURE. The check that was
    /// added last runs first.
    void beforeVerdict(Runnable check) {
        on("sessionEnded", event -> check.run());
    }

    /// Runs `task` in a thread of its own: now, and then after each pause of `millis` until the build ends.
    void repeat(long millis, Runnable task) {
        // The exec plugin would wait for a thread that is no daemon.
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(worker -> {
            Thread thread = new Thread(worker, "progress");
            thread.setDaemon(true);
            return thread;
        });
        Future<?> repetition = timer.scheduleWithFixedDelay(task, 0, millis, TimeUnit.MILLISECONDS);
        beforeVerdict(() -> repetition.cancel(false));
    }

    /// Runs `action` whenever all goals of a module have succeeded.
    void afterEachModule(Runnable action) {
        on("projectSucceeded", event -> action.run());
    }

    /// Passes the module's folder and the plugin's goal, such as `compile`, to `action`.
    ///
    /// @param event `mojoStarted`, `mojoSucceeded` or `mojoFailed`
    void onGoal(String event, BiConsumer<Path, String> action) {
        onMojo(event, "getGoal", action);
    }

    /// Like [#onGoal], but passes the execution's ID, such as `default-compile`.
    void onExecution(String event, BiConsumer<Path, String> action) {
        onMojo(event, "getExecutionId", action);
    }

    private void onMojo(String event, String getter, BiConsumer<Path, String> action) {
        on(event, details -> action.accept(folder(call(details, "getProject")),
                (String) call(call(details, "getMojoExecution"), getter)));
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

    private Object project(Path module) {
        return projects.get(module);
    }

    private static Stream<?> elements(Object collection) {
        return ((Collection<?>) collection).stream();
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
