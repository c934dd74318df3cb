package readis.server.info;

import java.util.function.LongSupplier;
import readis.protocol.command.Subsystem;
import readis.server.process.Log;

/// Warns when `maxmemory` is so high that the heap may fill before anything is evicted.
///
/// `maxmemory` counts the sizes of objects. G1 gives an array of more than half a region whole regions of its own, so a
/// value can occupy twice its size, whatever the size of a region. Data of a third of the heap can thus fill two thirds. The
/// rest is for buffers, garbage and the server itself.
///
/// Owned by the command thread.
public final class MaxmemoryWarning implements Subsystem {

    private static final Log LOG = Log.of(MaxmemoryWarning.class);
    private static final int HEAP_PER_MAXMEMORY = 3;
    private static final long MB = 1 << 20;

    private final LongSupplier maxmemory;
    private final long heapLimit;
    private long lastChecked;

    /// Both limits are in bytes.
    public MaxmemoryWarning(LongSupplier maxmemory, long heapLimit) {
        this.maxmemory = maxmemory;
        this.heapLimit = heapLimit;
    }

    /// The highest `maxmemory` that causes no warning, in bytes.
    static long highestAdvised(long heapLimit) {
        return heapLimit / HEAP_PER_MAXMEMORY;
    }

    @Override
    public void tick() {
        long limit = maxmemory.getAsLong();
        long advised = highestAdvised(heapLimit);
        if (limit != lastChecked && limit > advised) {
            LOG.warning("maxmemory is more than a third of the Java heap of {} MB. Large values can fill the heap first, "
                    + "and writes then fail instead of evicting. Lower maxmemory to {}mb, or provide the memory for "
                    + "READIS_JAVA_OPTS=-Xmx{}m.", heapLimit / MB, advised / MB,
                    Math.ceilDiv(limit, MB) * HEAP_PER_MAXMEMORY);
        }
        lastChecked = limit;
    }
}
