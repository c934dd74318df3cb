package readis.storage.hashes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.storage.Database;
import readis.storage.Outcome;
import readis.storage.SipHash;
import readis.storage.TestDatabase;
import readis.storage.Value;
import readis.storage.listpack.Listpack;

/// What happens around fields whose TTL ends, in both encodings. The field `f` expires after 10 ms, and `g` after 20.
class FieldExpiryTest {

    private static final Bytes KEY = Bytes.of("a");
    private static final List<String> LISTPACK_LIMITS = List.of("0", "128");

    @ParameterizedTest
    @ValueSource(strings = {"HGET a f", "HMGET a g f", "HEXISTS a f", "HSTRLEN a f", "HDEL a f", "HSET a g 1 f 1",
        "HSETNX a f 1", "HINCRBY a f 1", "HINCRBYFLOAT a f 1", "HGETDEL a FIELDS 1 f", "HGETEX a PERSIST FIELDS 1 f",
        "HSETEX a FXX FIELDS 1 f 1", "HRANDFIELD a", "HRANDFIELD a 2"})
    void aCommandFirstDeletesTheExpiredFieldThatItTouches(String command) {
        for (String limit : LISTPACK_LIMITS) {
            TestDatabase database = hash(limit).advance(11);
            Outcome outcome = database.execute(command);
            assertThat(outcome.events()).startsWith("h hexpired a").doesNotContain("g del a");
            assertThat(outcome.effects()).startsWith("HDEL a f");
            assertThat(database.keyspace().partDeaths()).isOne();
        }
    }

    /// The index by which active expiry finds the hash.
    @ParameterizedTest
    @CsvSource({"HLEN a, 10", "HDEL a f, 20", "HSET a f 1, 20", "HSET a new 1, 10", "HINCRBY a f 1, 10",
        "HGETDEL a FIELDS 1 f, 20", "HGETEX a PERSIST FIELDS 1 f, 20", "HGETEX a PX 5 FIELDS 1 g, 5",
        "HGETEX a PXAT 1 FIELDS 1 f, 20", "HSETEX a PX 30 FIELDS 1 f 1, 20", "HSETEX a FIELDS 1 f 1, 20",
        "HSETEX a KEEPTTL FIELDS 1 f 1, 10"})
    @Law("STO-39")
    void theDatabaseKnowsTheEarliestTtl(String command, long milliseconds) {
        for (String limit : LISTPACK_LIMITS) {
            assertThat(first(hash(limit).given(command)).partDeadlines().of(KEY))
                    .isEqualTo(TestDatabase.START + milliseconds);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "128"})
    void activeExpiryDeletesTheEarliestFieldsAndThenTheKey(String limit) {
        TestDatabase master = hash(limit).advance(21);
        TestDatabase copy = hash(limit);
        Database database = first(master);
        MortalHash hash = (MortalHash) database.peek(KEY).orElseThrow();
        FieldBurial expiry = new FieldBurial(master.keyspace());
        master.execute("HLEN a");

        assertThat(expiry.search(database, KEY, hash, 1)).isOne();
        copy.replay(master);
        assertThat(copy.text("HKEYS a")).isEqualTo("[g]");
        assertThat(database.partDeadlines().of(KEY)).isEqualTo(TestDatabase.START + 20);

        assertThat(expiry.search(database, KEY, hash, 9)).isOne();
        assertThat(database.size()).isZero();
        assertThat(database.partDeadlines().of(KEY)).isEqualTo(Value.NEVER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HINCRBYFLOAT a f 0.5              | HSETEX a KEEPTTL FIELDS 1 f 1.5
            HSETEX a KEEPTTL FIELDS 1 f 2     | HSETEX a KEEPTTL FIELDS 1 f 2
            HSETEX a KEEPTTL FIELDS 1 new 2   | HSET a new 2
            HSETEX a FIELDS 1 f 2 FXX PX 7    | HSETEX a FXX PXAT 1700000000007 FIELDS 1 f 2
            HGETEX a FIELDS 2 f g PX 7        | HPEXPIREAT a 1700000000007 FIELDS 2 f g
            HGETEX a FIELDS 1 f PERSIST       | HPERSIST a FIELDS 1 f
            """)
    void theEffectKeepsTheTtlWhereverTheOptionsStand(String command, String effect) {
        assertThat(hash("128").execute(command).effects()).containsExactly(effect);
    }

    @Test
    void aLoadedHashObeysTheLimit() {
        HashEncodings encodings = new HashEncodings(new SipHash(1, 2));
        Listpack elements = new Listpack();
        List.of("f", "x", "5", "g", "y", "0").forEach(element -> elements.append(Bytes.of(element)));
        encodings.directives().getFirst().set("2");
        assertThat(List.of(encodings.of(elements.copy()), encodings.ofMortal(elements.copy(), _ -> false),
                encodings.hashFor(2), encodings.hashFor(3))).map(HashValue::encoding)
                .containsExactly("hashtable", "listpackex", "listpack", "hashtable");
        encodings.directives().getFirst().set("1");
        assertThat(encodings.newHash().listpack()).isPresent();
        HashValue table = encodings.ofMortal(elements, _ -> false);
        assertThat(table.table()).isPresent();
        assertThat(table.encoding()).isEqualTo("hashtable");
        assertThat(List.of("f", "g")).map(field -> table.deadline(Bytes.of(field))).containsExactly(5L, Value.NEVER);
    }

    private static TestDatabase hash(String limit) {
        return TestDatabase.withSettings("hash-max-listpack-entries", limit)
                .given("HSETEX a PX 20 FIELDS 1 g 1", "HSETEX a PX 10 FIELDS 1 f 1");
    }

    private static Database first(TestDatabase database) {
        return database.keyspace().databases().getFirst();
    }
}
