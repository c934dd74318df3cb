package readis.storage.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import readis.laws.Law;
import readis.storage.TestDatabase;

/// Deletions in any order. Unlike the random IDs of [StreamLogProperties], nearly all of these hit an entry.
class DeletionProperties {

    @Property(tries = 100)
    @Law("STO-50")
    void theMetadataFollowsTheDeletions(@ForAll @Size(max = 8) List<@IntRange(min = 1, max = 6) Integer> deletions) {
        TestDatabase database = TestDatabase.withSettings("stream-node-max-entries", "2");
        TreeSet<Integer> ids = new TreeSet<>(List.of(1, 2, 3, 4, 5));
        ids.forEach(id -> database.given("XADD a " + id + " f v"));
        int greatestDeleted = 0;
        for (int id : deletions) {
            database.given("XDEL a " + id);
            greatestDeleted = ids.remove(id) ? Math.max(greatestDeleted, id) : greatestDeleted;
            assertThat(database.text("XINFO STREAM a")).contains("length=" + ids.size(), "last-generated-id=5-0",
                    "entries-added=5", "max-deleted-entry-id=" + greatestDeleted + "-0",
                    "recorded-first-entry-id=" + (ids.isEmpty() ? 0 : ids.first()) + "-0");
        }
    }
}
