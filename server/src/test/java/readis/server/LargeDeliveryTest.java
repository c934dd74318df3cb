package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Reply;
import readis.protocol.ReplyText;

/// XREADGROUP and XAUTOCLAIM on more entries than fit below the ceiling at once.
class LargeDeliveryTest {

    private static final int ENTRIES = 4000;
    private static final int CEILING = 900_000;
    private static final List<String> IDS = IntStream.rangeClosed(1, ENTRIES).mapToObj(i -> i + "-0").toList();

    private final SmallHeap heap = new SmallHeap(1_200_000);

    @BeforeEach
    void fill() {
        heap.ask("XGROUP CREATE s g 0 MKSTREAM");
        IDS.forEach(id -> heap.ask("XADD s " + id + " f v"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "NOACK", "COUNT 100000"})
    void newEntriesComeInPartsAndEachOnce(String option) {
        String read = "XREADGROUP GROUP g c " + option + " STREAMS s >";
        List<String> delivered = new ArrayList<>(ids(heap.ask(read)));
        assertThat(delivered).hasSizeBetween(ENTRIES / 4, ENTRIES - 1);
        for (Reply reply = heap.ask(read); !reply.equals(Reply.NULL_ARRAY); reply = heap.ask(read)) {
            delivered.addAll(ids(reply));
        }
        assertThat(delivered).isEqualTo(IDS);
    }

    @Test
    void oneEntryIsAlwaysDelivered() {
        heap.fillTo(CEILING - 30_000);
        heap.replay(SmallHeap.request("XGROUP CREATE large g 0 MKSTREAM"));
        heap.replay(SmallHeap.request("XADD large 1-0 f " + "v".repeat(8000)));
        heap.replay(SmallHeap.request("XADD large 2-0 f " + "v".repeat(8000)));
        assertThat(ids(heap.ask("XREADGROUP GROUP g c STREAMS large >"))).containsExactly("1-0");
        assertThat(ids(heap.ask("XREADGROUP GROUP g c STREAMS large 0"))).containsExactly("1-0");
        assertThat(ReplyText.of(heap.ask("XAUTOCLAIM large g other 0 0"))).startsWith("[0-0 [[1-0 ");
    }

    @Test
    void aReplayGetsAllEntries() {
        assertThat(ids(deliverAll())).isEqualTo(IDS);
    }

    @Test
    void aHistoryIsRefusedBeforeAnyStreamChanges() {
        deliverAll();
        heap.ask("XGROUP CREATE other g 0 MKSTREAM");
        heap.ask("XADD other 1-0 f v");
        long changes = heap.server.keyspace().effects().changes();

        assertThat(ReplyText.of(heap.ask("XREADGROUP GROUP g c STREAMS other s > 0"))).contains("OOM", "COUNT");

        assertThat(heap.server.keyspace().effects().changes()).isEqualTo(changes);
        assertThat(ids(heap.ask("XREADGROUP GROUP g c COUNT 500 STREAMS s 0"))).isEqualTo(IDS.subList(0, 500));
    }

    @Test
    void aClaimGoesOnAtTheFirstEntryThatDidNotFit() {
        deliverAll();
        List<String> claimed = new ArrayList<>();
        String cursor = "0-0";
        do {
            List<Reply> reply = items(heap.ask("XAUTOCLAIM s g other 0 " + cursor + " COUNT 100000"));
            cursor = ReplyText.of(reply.getFirst());
            assertThat(entryIds(reply.get(1))).hasSizeBetween(1, ENTRIES - 1);
            claimed.addAll(entryIds(reply.get(1)));
        } while (!cursor.equals("0-0"));
        assertThat(claimed).isEqualTo(IDS);
    }

    private Reply deliverAll() {
        return heap.replay(SmallHeap.request("XREADGROUP GROUP g c STREAMS s >"));
    }

    /// The IDs in XREADGROUP's reply for one stream.
    private static List<String> ids(Reply reply) {
        return entryIds(items(items(reply).getFirst()).get(1));
    }

    private static List<String> entryIds(Reply entries) {
        return items(entries).stream().map(entry -> ReplyText.of(items(entry).getFirst())).toList();
    }

    private static List<Reply> items(Reply array) {
        return ((Reply.Array) array).items();
    }
}
