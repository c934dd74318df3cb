package readis.server.heap;

import java.lang.ref.SoftReference;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import readis.protocol.command.Subsystem;

/// Gives up a cluster link, a replica or a snapshot when the heap is full, so that the data survives.
///
/// An `OutOfMemoryError` hits whichever code allocates next, usually a command, and then the server must exit. To get a
/// warning first, the guard holds a reserve through a *soft reference*, which the JVM must clear before it throws that
/// error. The freed reserve lets the current round finish. Garbage or one large reply can clear it too, so the heap counts
/// as full only if a new reserve does not fit.
///
/// Owned by the command thread.
public final class HeapGuard implements Subsystem {

    /// Memory that the server can give up without losing data.
    public record Expendable(BooleanSupplier isHeld, Runnable release) {
    }

    private static final int LARGEST_RESERVE = 32 << 20;
    /// The reserve consists of blocks, because a nearly full heap may have no large contiguous space.
    private static final int BLOCK = 64 * 1024;

    private final long heapLimit;
    private final LongSupplier heapUsed;
    private final List<Expendable> expendables;
    private SoftReference<byte[][]> reserve = new SoftReference<>(null);

    /// @param expendables in the order in which to give them up
    public HeapGuard(long heapLimit, LongSupplier heapUsed, List<Expendable> expendables) {
        this.heapLimit = heapLimit;
        this.heapUsed = heapUsed;
        this.expendables = expendables;
    }

    @Override
    public void beforeSleep() {
        for (Expendable expendable : expendables) {
            if (expendable.isHeld().getAsBoolean()) {
                if (isHeapFull()) {
                    expendable.release().run();
                }
                return;
            }
        }
        reserve.clear();
    }

    private boolean isHeapFull() {
        try {
            if (reserve.get() == null && heapUsed.getAsLong() > HeapShare.GUARDED.of(heapLimit)) {
                int blocks = (int) Math.min(LARGEST_RESERVE, HeapShare.RESERVE.of(heapLimit)) / BLOCK;
                reserve = new SoftReference<>(new byte[blocks][BLOCK]);
            }
            return false;
        } catch (OutOfMemoryError noRoomForReserve) {
            return true;
        }
    }
}
