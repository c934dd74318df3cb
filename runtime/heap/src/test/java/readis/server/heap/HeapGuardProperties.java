package readis.server.heap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/// A full heap is simulated by an `OutOfMemoryError` at the moment when the guard looks at the heap for a new reserve.
class HeapGuardProperties {

    private static final long HEAP = 1 << 20;

    private final List<Integer> released = new ArrayList<>();
    private final List<Boolean> held = new ArrayList<>();
    private boolean isFull;
    private long used;

    @Property
    void aFullHeapCostsOnlyTheFirstExpendableThatIsHeld(@ForAll boolean first, @ForAll boolean second,
            @ForAll boolean third, @ForAll boolean full) {
        HeapGuard guard = guardOf(List.of(first, second, third));
        isFull = full;

        guard.beforeSleep();

        assertThat(released).isEqualTo(full && held.contains(true) ? List.of(held.indexOf(true)) : List.of());
    }

    /// While it has a reserve, the guard does not look at the heap, and so the simulated error does not occur.
    @Property
    void aReserveIsKeptAboveHalfTheHeapWhileSomethingIsHeld(@ForAll @IntRange(min = -1, max = 1) int aboveHalf,
            @ForAll boolean staysHeld) {
        HeapGuard guard = guardOf(List.of(true));
        used = HEAP / 2 + aboveHalf;
        guard.beforeSleep();
        held.set(0, staysHeld);
        guard.beforeSleep();

        held.set(0, true);
        isFull = true;
        guard.beforeSleep();

        assertThat(released.isEmpty()).as("whether it has a reserve").isEqualTo(aboveHalf > 0 && staysHeld);
    }

    private HeapGuard guardOf(List<Boolean> areHeld) {
        released.clear();
        held.clear();
        held.addAll(areHeld);
        isFull = false;
        used = HEAP;
        return new HeapGuard(HEAP, this::heapUsed, IntStream.range(0, held.size())
                .mapToObj(index -> new HeapGuard.Expendable(() -> held.get(index), () -> released.add(index))).toList());
    }

    private long heapUsed() {
        if (isFull) {
            throw new OutOfMemoryError("simulated");
        }
        return used;
    }
}
