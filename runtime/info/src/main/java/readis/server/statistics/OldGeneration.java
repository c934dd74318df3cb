package readis.server.statistics;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/// Has the old generation cleaned before its garbage outweighs the data.
///
/// What survives two collections is old, and most of that is data. But each SET of a key leaves its former value behind, and
/// the collector lets such garbage pile up until the heap is full. How much of it there is, only a server can tell early: it
/// knows how large its data are. So it asks for a concurrent cycle, during which clients are served. The collections after
/// that reap what the cycle has found, a little each; a new cycle would end that, so it waits until the generation grows
/// again. When it does not, the cycle has found nothing, and there is hardly more to find.
///
/// A cycle also gives back memory that the heap no longer needs. While requests come fast the collector takes a little more
/// after every few collections, used or not, and never returns it by itself.
///
/// Asks for nothing under a collector that would stop the server for it: see docs/decisions/0001-jvm-flags.md.
///
/// Owned by the command thread.
final class OldGeneration {

    /// Beside the data the generation holds the server's own objects.
    static final long OWN = 10 << 20;

    /// With which young collection after a cycle the generation begins to shrink.
    static final int REAPING = 3;

    /// From so many bytes on it grows.
    static final long GROWTH = 4 << 20;

    /// After so many young collections it is looked through again although it has not grown: then the last harvest is in.
    static final int PATIENCE = 50;

    /// So much garbage may lie there, however small the data are.
    static final long LITTLE = 32 << 20;

    /// It may grow by so much in this time that a look at each tick would be too few.
    static final long BETWEEN_LOOKS = TimeUnit.MILLISECONDS.toNanos(10);

    /// While the data shrinks by this much between two checks, as in a mass expiry, an idle generation can wait: a cycle
    /// would compete with the deletions for the processor, and would have to be repeated after them.
    private static final long SHRINKING = 16 * 1024;

    private static final double GARBAGE = 0.5;

    private final Heap heap;
    private final Executor background;
    private long previousData;
    private volatile boolean isCleaning;
    private volatile long cleanedAt = -PATIENCE;
    private volatile long smallest = Long.MAX_VALUE;
    private long lookedAt = System.nanoTime();

    /// What there is to know of the heap, and to ask of it.
    interface Heap {

        /// How many bytes the old generation holds; 0 when no cycle may be asked for.
        long old();

        /// How many bytes the whole heap has taken from the system since the start.
        long taken();

        /// How many young collections there were.
        long collections();

        /// Returns when the old generation has been looked through.
        void clean();
    }

    OldGeneration(Heap heap, Executor background) {
        this.heap = heap;
        this.background = background;
    }

    /// That of this process. Each cycle has a thread of its own, which waits for its end.
    static OldGeneration ofProcess() {
        return new OldGeneration(new ProcessHeap(), task -> Thread.ofPlatform().daemon().name("collector").start(task));
    }

    /// Whether to look again, between two ticks.
    ///
    /// @param now as [System#nanoTime()] tells it
    boolean isDue(long now) {
        boolean isDue = now - lookedAt >= BETWEEN_LOOKS;
        lookedAt = isDue ? now : lookedAt;
        return isDue;
    }

    /// @param data how many bytes of the heap are no garbage
    void tick(long data) {
        if (isCleaning) {
            return;
        }
        long old = heap.old();
        smallest = Math.min(smallest, old);
        long collections = heap.collections() - cleanedAt;
        boolean grows = collections >= REAPING && old > smallest + GROWTH;
        boolean rests = collections >= PATIENCE && data > previousData - SHRINKING;
        previousData = data;
        if ((grows || rests) && outweighs(old - OWN, data) || rests && outweighs(heap.taken(), data)) {
            clean();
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

    private static final class ProcessHeap implements Heap {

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
            MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
            return heap.getCommitted() - heap.getInit();
        }

        @Override
        public long collections() {
            return young.stream().mapToLong(GarbageCollectorMXBean::getCollectionCount).sum();
        }

        @Override
        public void clean() {
            System.gc();
        }
    }
}
