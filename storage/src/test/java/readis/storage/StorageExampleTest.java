package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;

/// A database maps customers to their orders. Its hash table has four buckets and three keys: `bob` in bucket 0, `gus` in
/// bucket 1 and `ann` in bucket 3. Two more customers arrive, and the table doubles while commands keep running.
class StorageExampleTest {

    private final Conversation client = new Conversation(Rooms.STORAGE);
    private final Dict<Value> dict = client.keyspace().databases().getFirst().contents().values;

    @Test
    void theTableGrowsOneBucketAtATime() {
        client.ask("MSET bob milk gus juice ann tea");
        client.heardEvents();
        aKeyIsStored();
        theTableIsFull();
        aReadMovesABucket();
        aValueIsReplaced();
        theRehashEnds();
    }

    /// **A key is stored.** `cem` hashes to bucket 3, and becomes the head of that chain. The database publishes two events,
    /// and the SET is propagated.
    private void aKeyIsStored() {
        client.ask("SET cem coffee");
        assertThat(bucket(3)).containsExactly("cem", "ann");
        assertThat(client.heardEvents()).containsExactly("new cem", "set cem");
        assertThat(client.heardReplay()).endsWith("SET cem coffee");
        assertThat(dict.buckets()).isEqualTo(4);
    }

    /// **The table is full.** A fifth key finds as many keys as buckets. The dict allocates a second table of eight buckets,
    /// and inserts `eve` there. No other key moves yet.
    private void theTableIsFull() {
        client.ask("SET eve cocoa");
        assertThat(dict.buckets()).isEqualTo(4 + 8);
        assertThat(keysPerTable()).containsExactly(4L, 1L);
    }

    /// **A read moves a bucket.** GET first migrates bucket 0, with `bob`. Then it misses `eve` in the old table, and finds
    /// her in the new one.
    private void aReadMovesABucket() {
        assertThat(client.ask("GET eve")).isEqualTo(Reply.bulk("cocoa"));
        assertThat(keysPerTable()).containsExactly(3L, 2L);
    }

    /// **A value is replaced.** This SET migrates bucket 1. It finds `ann` in the old table, and replaces her value there.
    /// The key existed, so there is no `new` event.
    private void aValueIsReplaced() {
        client.ask("SET ann water");
        assertThat(client.heardEvents()).endsWith("set ann").doesNotContain("new ann");
        assertThat(keysPerTable()).containsExactly(2L, 3L);
    }

    /// **The rehash ends.** The next lookup skips the empty bucket 2, and migrates the last one. One more bit of the hash
    /// splits its chain between buckets 3 and 7. The new table replaces the old one.
    private void theRehashEnds() {
        assertThat(client.ask("GET ann")).isEqualTo(Reply.bulk("water"));
        assertThat(dict.buckets()).isEqualTo(8);
        assertThat(bucket(3)).containsExactly("cem");
        assertThat(bucket(7)).containsExactly("ann");
    }

    private List<String> bucket(int index) {
        List<String> chain = new ArrayList<>();
        dict.scan(index, (key, _) -> chain.add(key.toString()));
        return chain;
    }

    /// The old table comes first.
    private List<Long> keysPerTable() {
        return dict.figures().stream().map(TableFigures::keys).toList();
    }
}
