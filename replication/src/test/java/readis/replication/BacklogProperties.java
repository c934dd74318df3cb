package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.LongRange;
import readis.laws.Law;

/// Compares the backlog with a model that keeps the whole stream.
class BacklogProperties {

    /// Appends `count` bytes while a replica needs the last `lag` ones; a negative lag means no replica.
    record Append(int count, long lag) {
    }

    @Property
    @Law("REP-4")
    void theBacklogIsTheEndOfTheStream(@ForAll("appends") List<Append> appends,
            @ForAll @LongRange(min = 1, max = 60) long size) {
        Random random = new Random(size);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        ReplicationBacklog backlog = new ReplicationBacklog(size, 0);
        for (Append append : appends) {
            byte[] bytes = new byte[append.count()];
            random.nextBytes(bytes);
            long needed = append.lag() < 0 ? Long.MAX_VALUE : Math.max(backlog.start(), all.size() - append.lag());
            backlog.append(ByteBuffer.wrap(bytes), needed);
            all.writeBytes(bytes);
            assertThat(backlog.end()).as("end").isEqualTo(all.size());
            long oldest = Math.max(0, all.size() - size);
            assertThat(backlog.covers(oldest)).as("covers offset %s, after %s bytes", oldest, all.size()).isTrue();
            assertThat(needed == Long.MAX_VALUE || backlog.covers(needed)).as("covers the needed offset %s", needed)
                    .isTrue();
            assertIsEnd(backlog, all);
        }
        backlog.trim(Long.MAX_VALUE);
        assertThat(backlog.end() - backlog.start()).as("the bytes held after a trim").isLessThanOrEqualTo(size);
        assertIsEnd(backlog, all);
    }

    private static void assertIsEnd(ReplicationBacklog backlog, ByteArrayOutputStream all) {
        assertThat(read(backlog)).isEqualTo(
                Arrays.copyOfRange(all.toByteArray(), (int) backlog.start(), all.size()));
    }

    private static byte[] read(ReplicationBacklog backlog) {
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        long place = backlog.start();
        while (place < backlog.end()) {
            ByteBuffer piece = backlog.read(place, 13);
            place += Math.max(1, piece.remaining());
            while (piece.hasRemaining()) {
                read.write(piece.get());
            }
        }
        return read.toByteArray();
    }

    @Provide
    Arbitrary<List<Append>> appends() {
        return Combinators.combine(Arbitraries.integers().between(0, 9000), Arbitraries.longs().between(-50, 300))
                .as(Append::new).list().ofMaxSize(12);
    }
}
