package readis.server.heap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class OldGenerationTest {

    private static final long DATA = 100 << 20;

    private final Deque<Runnable> background = new ArrayDeque<>();
    private final FakeHeap heap = new FakeHeap();
    private final OldGeneration generation = new OldGeneration(heap, background::add);

    private static final class FakeHeap implements OldGeneration.Heap {
        private long old;
        private long taken;
        private long collections;
        private int cleanings;

        @Override
        public long old() {
            return old;
        }

        @Override
        public long taken() {
            return taken;
        }

        @Override
        public long collections() {
            return collections;
        }

        @Override
        public void clean() {
            cleanings++;
        }

        @Override
        public void collectYoung() {
            collections++;
        }
    }

    @Test
    void isCleanedWhenGarbageExceedsHalfTheData() {
        heap.old = DATA + OldGeneration.OWN;
        generation.tick(DATA);
        assertThat(background).isEmpty();
        heap.old += DATA / 2 + 1;
        generation.tick(DATA);
        background.remove().run();
        assertThat(heap.cleanings).isOne();
    }

    @Test
    void isLookedAtAHundredTimesASecond() {
        long start = System.nanoTime();
        assertThat(LongStream.rangeClosed(1, 1000).filter(each -> generation.isDue(start + each * 1_000_000)).count())
                .isBetween(99L, 101L);
    }

    @Test
    void isLeftAloneUntilTheLastCycleHasBornFruit() {
        heap.old = 3 * DATA;
        cleaned();
        heap.collections += OldGeneration.REAPING;
        heap.old -= DATA / 10;
        assertThat(isCleaned()).isFalse();
        heap.old += OldGeneration.GROWTH + 1;
        assertThat(isCleaned()).isTrue();
    }

    @Test
    void largeArraysForceTheYoungCollectionsBeforeTheNextCycle() {
        heap.old = 3 * DATA;
        cleaned();
        heap.old += OldGeneration.SURGE;
        generation.tick(DATA);
        assertThat(background).isEmpty();
        heap.old++;
        for (int i = 0; i < OldGeneration.REAPING; i++) {
            generation.tick(DATA);
            background.remove().run();
        }
        assertThat(heap.collections).isEqualTo(OldGeneration.REAPING);
        assertThat(heap.cleanings).isOne();
        assertThat(isCleaned()).isTrue();
    }

    @Test
    void isHardlyEverLookedThroughAgainInVain() {
        heap.old = 3 * DATA;
        cleaned();
        heap.collections += OldGeneration.MAX_YOUNG_COLLECTIONS - 1;
        assertThat(isCleaned()).isFalse();
        heap.collections++;
        assertThat(isCleaned()).isTrue();
    }

    @Test
    void givesBackWhatTheHeapHasTakenInVain() {
        heap.old = DATA;
        heap.taken = DATA + DATA / 2;
        assertThat(isCleaned()).isFalse();
        heap.taken += DATA / 10;
        cleaned();
        heap.collections += OldGeneration.MAX_YOUNG_COLLECTIONS - 1;
        assertThat(isCleaned()).isFalse();
    }

    @Test
    void waitsForTheEndOfAMassDeletion() {
        heap.old = 3 * DATA;
        LongStream.range(0, 100).forEach(_ -> generation.tick(3 * DATA));
        for (long data = 3 * DATA; data >= DATA; data -= DATA / 10) {
            generation.tick(data);
        }
        assertThat(background).isEmpty();
        assertThat(LongStream.range(0, 100).anyMatch(_ -> isCleaned())).isTrue();
    }

    private void cleaned() {
        assertThat(isCleaned()).isTrue();
        background.remove().run();
        assertThat(isCleaned()).isFalse();
    }

    private boolean isCleaned() {
        generation.tick(DATA);
        return !background.isEmpty();
    }
}
