package readis.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemoryReserveTest {

    private static final int BLOCK = 32 << 10;
    private static final int MB = 1 << 20;

    static final class Child {

        private static final List<byte[]> BLOCKS = new ArrayList<>(10_000);

        @SuppressWarnings("ReachabilityFenceUsage") // the fence only keeps the reserve from being collected as a whole
        static void main() {
            MemoryReserve reserve = new MemoryReserve();
            boolean inEmptyHeap = hasRoomAfter(MB);
            fill();
            boolean small = hasRoomAfter(BLOCK);
            boolean large = hasRoomAfter(MB);
            reserve.release();
            boolean hasFreed = fill() > MB / 2;
            Reference.reachabilityFence(reserve);
            BLOCKS.clear();
            System.out.printf("empty heap: %s, small buffer: %s, large buffer: %s, release frees: %s", inEmptyHeap, small,
                    large, hasFreed);
        }

        private static boolean hasRoomAfter(long bytes) {
            try {
                MemoryReserve.requireRoomAfter(bytes);
                return true;
            } catch (OutOfMemoryError noRoom) {
                return false;
            }
        }

        /// Returns the number of bytes that have fitted.
        private static long fill() {
            int before = BLOCKS.size();
            try {
                while (true) {
                    BLOCKS.add(new byte[BLOCK]);
                }
            } catch (OutOfMemoryError full) {
                return (long) (BLOCKS.size() - before) * BLOCK;
            }
        }
    }

    @Test
    void inAFullHeapOnlyALargeBufferFailsAndTheReserveMakesRoom() throws IOException {
        assertThat(ChildJvm.run(ChildJvm.of(Child.class, "-Xmx16m")).output())
                .isEqualTo("empty heap: true, small buffer: true, large buffer: false, release frees: true");
    }
}
