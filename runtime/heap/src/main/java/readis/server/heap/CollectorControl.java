package readis.server.heap;

import java.util.function.LongSupplier;
import readis.protocol.command.Subsystem;

/// Reports the size of the live data to [OldGeneration], which decides when to start a concurrent collection.
public final class CollectorControl implements Subsystem {

    private final OldGeneration oldGeneration = OldGeneration.ofProcess();
    private final LongSupplier usedMemory;

    public CollectorControl(LongSupplier usedMemory) {
        this.usedMemory = usedMemory;
    }

    @Override
    public void tick() {
        oldGeneration.tick(usedMemory.getAsLong());
    }

    /// Under heavy writes, garbage grows too fast to be checked only once per tick.
    @Override
    public void beforeSleep() {
        if (oldGeneration.isDue(System.nanoTime())) {
            tick();
        }
    }
}
