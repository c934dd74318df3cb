package readis.kit;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.ref.Reference;
import java.util.function.Consumer;

/// Measures memory, for graded tests of a bound that must hold whatever fields the student has chosen.
public final class Heap {

    private Heap() {
    }

    /// By how many bytes the live heap has grown after `work` has used `subject`. Allow a megabyte or two for noise.
    public static <T> long growth(T subject, Consumer<T> work) {
        long before = live();
        try {
            work.accept(subject);
            return live() - before;
        } finally {
            Reference.reachabilityFence(subject);
        }
    }

    private static long live() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed();
    }
}
