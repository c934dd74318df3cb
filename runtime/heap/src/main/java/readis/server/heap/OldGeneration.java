package readis.server.heap;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.lang.ref.Reference;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/// Starts a concurrent collection before the old generation's garbage outweighs the data.
///
/// Overwritten and deleted values are garbage in the old generation, which G1 would let grow until the heap is full. The
/// server knows the size of its live data, so it can request a marking cycle earlier. The following young collections each
/// reclaim part of what was found. A new cycle would interrupt them, so it waits until the generation grows again.
///
/// A cycle also returns free heap to the system, which G1 otherwise keeps. Nothing is requested of a collector that would
/// stop the server for it: see docs/decisions/0001-jvm-flags.md.
///
/// Owned by the command thread.
final class OldGeneration {

    /// Beside the data the generation holds the server's own objects.
    static final long OWN = 10 << 20;

    /// The number of young collections after a cycle until the generation starts to shrink.
    static final int REAPING = 3;

    /// The increase, in bytes, that counts as growth.
    static final long GROWTH = 4 << 20;

    /// The increase at which a young collection is forced. G1 allocates an array of 1 MB or more directly in the old
    /// generation, so commands such as BITOP can fill the heap without causing the young collection that would free it.
    static final long SURGE = 64 << 20;

    /// After this many young collections, a cycle may start even without growth.
    static final int MAX_YOUNG_COLLECTIONS = 50;

    /// This much garbage is tolerated however small the data is.
    static final long LITTLE = 32 << 20;

    /// The interval between checks; ticks are too rare under heavy writes.
    static final long BETWEEN_LOOKS = TimeUnit.MILLISECONDS.toNanos(10);

    /// No cycle starts while the data is this far below its moving average, as in a mass expiry. It would compete with the
    /// deletions for the processor, and would have to be repeated after them.
    private static final long SHRINKING = 2 << 20;
    private static final int AVERAGED_CHECKS = 16;

    private static final double GARBAGE = 0.5;

    private final Heap heap;
    private final Executor background;
    private long averageData;
    private volatile boolean isCleaning;
    private volatile long cleanedAt = -MAX_YOUNG_COLLECTIONS;
    private volatile long smallest = Long.MAX_VALUE;
    private long lookedAt = System.nanoTime();

    /// The heap operations that the policy needs.
    interface Heap {

        /// The size of the old generation in bytes; 0 if no cycle may be requested.
        long old();

        /// The growth of the committed heap since startup, in bytes; 0 if no cycle may be requested.
        long taken();

        /// The number of young collections so far.
        long collections();

        /// Runs a marking cycle, and returns when it has finished.
        void clean();

        /// Returns after the next young collection, which it brings forward.
        void collectYoung();
    }

    OldGeneration(Heap heap, Executor background) {
        this.heap = heap;
        this.background = background;
    }

    /// The instance for this process. Collections are awaited on a background thread.
    static OldGeneration ofProcess() {
        return new OldGeneration(new ProcessHeap(),
                Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("collector").factory()));
    }

    /// Whether another check is due between two ticks.
    ///
    /// @param now from [System#nanoTime()]
    boolean isDue(long now) {
        boolean isDue = now - lookedAt >= BETWEEN_LOOKS;
        lookedAt = isDue ? now : lookedAt;
        return isDue;
    }

    /// @param data the bytes of live data
    void tick(long data) {
        averageData += (data - averageData) / AVERAGED_CHECKS;
        if (isCleaning || data < averageData - SHRINKING) {
            return;
        }
        long old = heap.old();
        smallest = Math.min(smallest, old);
        long collections = heap.collections() - cleanedAt;
        boolean grows = collections >= REAPING && old > smallest + GROWTH;
        boolean rests = collections >= MAX_YOUNG_COLLECTIONS;
        if ((grows || rests) && outweighs(old - OWN, data) || rests && outweighs(heap.taken(), data)) {
            clean();
        } else if (old - smallest > SURGE && outweighs(old - OWN, data)) {
            collectYoung();
        }
    }

    private static boolean outweighs(long held, long data) {
        return held - data > Math.max(LITTLE, GARBAGE * data);
    }

    private void clean() {
        isCleaning = true;
        background.execute(() -> {
            heap.clean();
            cleanedAt = heap.collections();
            smallest = Long.MAX_VALUE;
            isCleaning = false;
        });
    }

    private void collectYoung() {
        isCleaning = true;
        background.execute(() -> {
            try {
                heap.collectYoung();
            } finally {
                isCleaning = false;
            }
        });
    }

    private static final class ProcessHeap implements Heap {

        /// The size of an array that is still allocated in the young generation.
        private static final int FILLER = 64 << 10;

        private final MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        private final List<MemoryPoolMXBean> old = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals("G1 Old Gen") && isConcurrent()).toList();
        private final List<GarbageCollectorMXBean> young = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector -> collector.getName().equals("G1 Young Generation")).toList();

        private static boolean isConcurrent() {
            return Boolean.parseBoolean(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .getVMOption("ExplicitGCInvokesConcurrent").getValue());
        }

        @Override
        public long old() {
            return old.stream().mapToLong(pool -> pool.getUsage().getUsed()).sum();
        }

        @Override
        public long taken() {
            MemoryUsage heap = memory.getHeapMemoryUsage();
            return old.isEmpty() ? 0 : heap.getCommitted() - heap.getInit();
        }

        @Override
        public long collections() {
            return young.stream().mapToLong(GarbageCollectorMXBean::getCollectionCount).sum();
        }

        @Override
        public void clean() {
            System.gc();
        }

        /// Java has no request for a young collection, so this fills the young generation with garbage.
        @Override
        @SuppressWarnings("ReachabilityFenceUsage") // the fence only keeps the JIT compiler from removing the allocation
        public void collectYoung() {
            long before = collections();
            while (collections() == before) {
                Reference.reachabilityFence(new byte[FILLER]);
            }
        }
    }
}
