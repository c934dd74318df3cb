package readis.storage.hashes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Bytes;
import readis.storage.TestDatabase;

/// A field that has expired but is not deleted yet, as on a replica, is stored but not visible.
class ExpiredFieldCountTest {

    @ParameterizedTest
    @ValueSource(strings = {"0", "128"})
    void theSizeExcludesExpiredFields(String listpackEntries) {
        TestDatabase database = TestDatabase.withSettings("hash-max-listpack-entries", listpackEntries)
                .given("HSET h c 3", "HSETEX h PX 5 FIELDS 1 a 1", "HSETEX h PX 50 FIELDS 1 b 2").advance(6);
        HashValue hash = (HashValue) database.keyspace().databases().getFirst().peek(Bytes.of("h")).orElseThrow();

        assertThat(hash.stored()).isEqualTo(3);
        assertThat(hash.size()).isEqualTo(2);
    }
}
