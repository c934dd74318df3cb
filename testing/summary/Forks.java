import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

/// Spreads a module's test classes over the cores that no other module is using, by setting Surefire's `forkCount`.
///
/// A fixed count would waste time while several modules run, because each JVM spends seconds on loading and compiling the
/// same classes.
final class Forks {

    /// More would be idle, because one class then takes most of a module's time.
    private static final int MAX_FORKS = 6;
    /// Each JVM's heap limit, unless the JVM's own default, a quarter of the memory, is lower.
    private static final long MAX_HEAP_MB = 2000;

    private final MavenBuild build;
    /// How many cores each busy module uses.
    private final Map<Path, Integer> busy = new HashMap<>();
    private final long memoryMb = memoryMb();
    private final long heapMb = Math.min(MAX_HEAP_MB, memoryMb / 4);
    /// The heaps of one module's JVMs leave half of the memory to other programs.
    private final int limit =
            (int) Math.min(memoryMb / 2 / heapMb, Math.min(MAX_FORKS, Runtime.getRuntime().availableProcessors()));

    Forks(MavenBuild build) {
        this.build = build;
    }

    /// A `-DforkCount` of the user's overrides the module's property.
    void start() {
        // Only one JVM can have the debugger's port.
        if (build.options().containsKey("maven.surefire.debug")) {
            return;
        }
        // With several forks, Surefire loads the test classes in Maven's own JVM.
        if (Runtime.version().feature() >= Integer.parseInt(root().getProperty("maven.compiler.release"))) {
            build.onGoal("mojoStarted", this::begin);
            build.onGoal("mojoSucceeded", (module, goal) -> end(module));
            build.onGoal("mojoFailed", (module, goal) -> end(module));
        }
    }

    private synchronized void begin(Path module, String goal) {
        Properties properties = build.properties(module);
        int cores = 1;
        if (goal.equals(MavenBuild.TEST_GOAL) && Boolean.parseBoolean(properties.getProperty("test.parallel"))) {
            cores = Math.max(1, limit - busy.values().stream().mapToInt(Integer::intValue).sum());
            properties.setProperty("forkCount", String.valueOf(cores));
            properties.setProperty("test.heap", "-Xmx" + heapMb + "m");
        }
        busy.put(module, cores);
    }

    private synchronized void end(Path module) {
        busy.remove(module);
    }

    private Properties root() {
        return build.properties(build.modules().get(0));
    }

    /// `getTotalMemorySize` replaces the deprecated method only from Java 14 on.
    @SuppressWarnings("deprecation")
    private static long memoryMb() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalPhysicalMemorySize() >> 20;
    }
}
