package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/// A chunk queue behaves like one array, and later operations never change the bytes that it gave to another queue.
class ChunkQueueProperties {

    enum Operation { COPY, SHARE, SKIP, TRUNCATE, MOVE, DUPLICATE }

    record Step(Operation operation, int count) {
    }

    @Property(tries = 300)
    void behavesLikeOneArray(@ForAll("steps") List<Step> steps) {
        Machine machine = new Machine();
        for (Step step : steps) {
            machine.apply(step);
            byte[] model = machine.model;
            int part = Math.min(step.count(), model.length);
            assertThat(machine.queue.waiting()).isEqualTo(ByteBuffer.wrap(model));
            assertThat(joined(machine.queue.first(part))).isEqualTo(Arrays.copyOf(model, part));
            assertThat(joined(machine.queue.last(model.length - part)))
                    .isEqualTo(Arrays.copyOfRange(model, part, model.length));
            assertThat(machine.queue.capacity()).isBetween(model.length, model.length + ChunkQueue.CHUNK);
        }
        assertThat(machine.other.toArray()).isEqualTo(machine.otherModel.toByteArray());
    }

    @Example
    void holdsMoreThanAnArrayCanWithoutCopying() {
        byte[] megabyte = new byte[1 << 20];
        ChunkQueue queue = new ChunkQueue();
        for (int i = 0; i < 5000; i++) {
            queue.write(Bytes.owning(megabyte));
        }
        assertThat(queue.length()).isEqualTo(5000L << 20);
        queue.skip(4999L << 20);
        assertThat(queue.first(Long.MAX_VALUE)).singleElement().extracting(ByteBuffer::array).isSameAs(megabyte);
    }

    private static final class Machine {
        private final SplittableRandom random = new SplittableRandom(1);
        private final ChunkQueue queue = new ChunkQueue();
        private final ChunkQueue other = new ChunkQueue();
        private final ByteArrayOutputStream otherModel = new ByteArrayOutputStream();
        private byte[] model = {};

        void apply(Step step) {
            int part = Math.min(step.count(), model.length);
            switch (step.operation()) {
                case COPY, SHARE -> append(step);
                case SKIP -> {
                    queue.skip(part);
                    model = Arrays.copyOfRange(model, part, model.length);
                }
                case TRUNCATE -> {
                    queue.truncate(model.length - (long) part);
                    model = Arrays.copyOf(model, model.length - part);
                }
                case MOVE -> {
                    queue.moveTo(other, step.count());
                    otherModel.write(model, 0, part);
                    model = Arrays.copyOfRange(model, part, model.length);
                }
                case DUPLICATE -> {
                    other.write(queue);
                    otherModel.writeBytes(model);
                }
            }
        }

        private void append(Step step) {
            byte[] source = new byte[1 + step.count()];
            random.nextBytes(source);
            model = joined(List.of(ByteBuffer.wrap(model), ByteBuffer.wrap(source, 1, step.count())));
            if (step.operation() == Operation.SHARE) {
                queue.share(source, 1, step.count());
            } else {
                queue.write(source, 1, step.count());
                Arrays.fill(source, (byte) 0);
            }
        }
    }

    private static byte[] joined(List<ByteBuffer> views) {
        ByteBuffer all = ByteBuffer.allocate(views.stream().mapToInt(ByteBuffer::remaining).sum());
        views.forEach(all::put);
        return all.array();
    }

    @Provide
    Arbitrary<List<Step>> steps() {
        int chunk = ChunkQueue.CHUNK;
        return Combinators.combine(Arbitraries.of(Operation.class),
                Arbitraries.of(0, 1, 300, chunk - 1, chunk, chunk + 1, 3 * chunk)).as(Step::new).list().ofMaxSize(25);
    }
}
