package readis.report.sandbox;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Stops programs that detach themselves, as `redis-server --daemonize yes` does. They leave both the process group and the
/// process tree of the command that was started. Linux can reparent such orphans to the grader instead of init.
public final class Daemons {

    private static final int PR_SET_CHILD_SUBREAPER = 36;
    /// Tells which run an orphan belongs to.
    private static final String RUN_VARIABLE = "READIS_RUN";
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(2);

    /// Children that this process inherited from the shell that it replaced, such as the `tee` in `> >(tee log)`.
    private final List<ProcessHandle> inherited = ProcessHandle.current().descendants().toList();
    private final Set<String> openRuns = ConcurrentHashMap.newKeySet();

    /// The time in which one submission's processes may run. Closing it kills those that are left.
    public final class Run implements AutoCloseable {

        private final String id = UUID.randomUUID().toString();

        private Run() {
            openRuns.add(id);
        }

        /// The orphans of what the result starts survive the end of other runs.
        public Sandbox mark(Sandbox sandbox) {
            return sandbox.with(RUN_VARIABLE, id);
        }

        @Override
        public void close() {
            openRuns.remove(id);
            kill();
        }
    }

    private Daemons() {
    }

    /// Makes this process the parent of its orphaned descendants, on systems that have `prctl`.
    @SuppressWarnings("restricted")
    public static Daemons adopt() {
        Linker linker = Linker.nativeLinker();
        FunctionDescriptor signature = FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG);
        linker.defaultLookup().find("prctl").ifPresent(address ->
                becomeSubreaper(linker.downcallHandle(address, signature, Linker.Option.firstVariadicArg(1))));
        return new Daemons();
    }

    private static void becomeSubreaper(MethodHandle prctl) {
        Zombies.enableReaping();
        try {
            prctl.invokeExact(PR_SET_CHILD_SUBREAPER, 1L);
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    public Run beginRun() {
        return new Run();
    }

    /// Kills every orphan that is not in use, so one that hides its origin is killed too. It looks again until none is
    /// left, because an orphan may just have started another process.
    public void kill() {
        long end = System.nanoTime() + EXIT_TIMEOUT.toNanos();
        List<ProcessHandle> orphans;
        do {
            orphans = Zombies.adopted().stream().filter(child -> !inherited.contains(child) && !isInUse(child)).toList();
            orphans.stream().flatMap(orphan -> Stream.concat(Stream.of(orphan), orphan.descendants())).toList()
                    .forEach(ProcessHandle::destroyForcibly);
            Zombies.reap();
        } while (!orphans.isEmpty() && System.nanoTime() - end < 0);
    }

    /// Whether it belongs to an open run, or to the process group of a command that is still running.
    private boolean isInUse(ProcessHandle orphan) {
        Path folder = Path.of("/proc", String.valueOf(orphan.pid()));
        // The command's name is followed by the state, the parent and the group.
        String status = read(folder.resolve("stat"));
        String variables = read(folder.resolve("environ"));
        return openRuns.stream().anyMatch(variables::contains)
                || Zombies.spared().stream().anyMatch(leader -> status.matches("(?s).*\\) \\S \\d+ " + leader + " [^)]*"));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException endedOrHidden) {
            return "";
        }
    }
}
