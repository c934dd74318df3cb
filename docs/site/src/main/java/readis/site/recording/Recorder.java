package readis.site.recording;

import static java.util.stream.Collectors.joining;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.connect.ListeningConnector;
import com.sun.jdi.event.VMStartEvent;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import readis.persistence.FileTrees;
import readis.site.recording.Statements.Statement;

/// Compiles examples from the project's current sources, and runs each in a JVM of its own under a [Tracer].
public final class Recorder implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Path root;
    private final List<Path> sourceFolders;
    private final Path classes = Files.createTempDirectory("readis-examples");
    private final boolean areAllCompiled;

    /// @param root the absolute path of the project, to which the other paths are relative
    /// @param examples at least one; they share most of their sources, so they are compiled together if possible
    public Recorder(Path root, List<Path> sourceFolders, List<Example> examples) throws IOException {
        this.root = root;
        this.sourceFolders = sourceFolders.stream().map(root::resolve).toList();
        Outdated outdated = Outdated.in(this.sourceFolders);
        areAllCompiled = compile(examples, outdated.folders(), outdated.affected()).isEmpty();
    }

    /// Returns javac's first error, if any.
    private Optional<String> compile(List<Example> examples, List<Path> folders, List<Path> furtherFiles) {
        String sourcePath = folders.stream().map(Path::toString).collect(joining(File.pathSeparator));
        List<String> arguments = new ArrayList<>(List.of("-g", "-proc:none", "-nowarn", "-encoding", "UTF-8",
                "-Xprefer:source", "-sourcepath", sourcePath, "-d", classes.toString()));
        Stream<Path> shownFiles = examples.stream().flatMap(Example::all).map(lines -> root.resolve(lines.file()));
        Stream.concat(shownFiles, furtherFiles.stream()).map(Path::toString).distinct().forEach(arguments::add);
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, null, errors, arguments.toArray(String[]::new));
        return errors.toString().replace(root + File.separator, "").lines().findFirst().filter(_ -> status != 0);
    }

    /// A test that fails or cannot run is reported in the result.
    public Recording record(Example example) throws InterruptedIOException {
        Optional<String> error = areAllCompiled ? Optional.empty() : compile(List.of(example), sourceFolders, List.of());
        try {
            return error.isPresent() ? Recording.missing("it does not compile. " + error.get()) : run(example);
        } catch (IOException | IllegalConnectorArgumentsException | RuntimeException failure) {
            return Recording.missing(failure.toString());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while recording " + example.file());
        }
    }

    private Recording run(Example example) throws IOException, IllegalConnectorArgumentsException, InterruptedException {
        ListeningConnector connector = Bootstrap.virtualMachineManager().listeningConnectors().stream()
                .filter(found -> found.transport().name().equals("dt_socket")).findFirst().orElseThrow();
        Map<String, Connector.Argument> options = connector.defaultArguments();
        options.get("localAddress").setValue("127.0.0.1");
        options.get("timeout").setValue(String.valueOf(TIMEOUT.toMillis()));
        Process jvm = start(example, connector.startListening(options).replaceFirst(".*:", ""));
        try {
            CompletableFuture.delayedExecutor(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).execute(jvm::destroyForcibly);
            VirtualMachine debugged = connector.accept(options);
            VMStartEvent started = (VMStartEvent) debugged.eventQueue().remove().iterator().next();
            Map<String, Statements> sources = sources(example);
            Recording traced = new Tracer(example, new Bytecode(classes, sources), started.thread()).run();
            jvm.waitFor();
            return withOutcome(traced, example, sources.get(example.className()));
        } finally {
            jvm.destroyForcibly().waitFor();
            connector.stopListening(options);
        }
    }

    private Process start(Example example, String port) throws IOException {
        ProcessBuilder jvm = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-agentlib:jdwp=transport=dt_socket,address=127.0.0.1:" + port, "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC", "-Xmx512m", "-Xss16m", "-XX:MaxJavaStackTraceDepth=0", "-Dreadis.seed=1",
                "-cp", classes + File.pathSeparator + System.getProperty("java.class.path"),
                ExampleMain.class.getName(), example.className(), outcome(example).toString());
        // Options meant for other programs could conflict with these.
        jvm.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        return jvm.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    }

    private Map<String, Statements> sources(Example example) throws IOException {
        Map<String, Statements> sources = new HashMap<>();
        for (Lines method : example.all().toList()) {
            if (!sources.containsKey(method.className())) {
                sources.put(method.className(), new Statements(root, method.file()));
            }
        }
        return sources;
    }

    private Path outcome(Example example) {
        return classes.resolve(example.className() + ".outcome");
    }

    private Recording withOutcome(Recording traced, Example example, Statements test) throws IOException {
        List<String> outcome = Files.exists(outcome(example)) ? Files.readAllLines(outcome(example))
                : List.of("exited early, or ran for over %s minutes.".formatted(TIMEOUT.toMinutes()));
        if (outcome.isEmpty()) {
            return traced;
        }
        List<Integer> stack = outcome.stream().skip(1).map(Integer::valueOf).toList();
        Optional<Integer> failedLine = stack.stream()
                .filter(line -> example.moments().stream().anyMatch(moment -> moment.contains(line))).findFirst()
                .or(() -> stack.stream().findFirst());
        String problem = "The example " + outcome.getFirst() + traced.problem().map(" "::concat).orElse("");
        return new Recording(traced.steps(), Optional.of(problem), failedLine.flatMap(test::at).map(Statement::lines));
    }

    @Override
    public void close() {
        FileTrees.cleanUp(classes);
    }
}
