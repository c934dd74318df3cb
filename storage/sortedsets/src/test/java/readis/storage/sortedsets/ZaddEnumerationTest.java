package readis.storage.sortedsets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.RespVersion;
import readis.storage.Combinations;
import readis.storage.Latin1Words;
import readis.storage.Outcome;
import readis.storage.TestDatabase;

/// ZADD with all 64 subsets of its options and with boundary scores, on every kind of key state, against [SortedSetModel].
class ZaddEnumerationTest {

    private enum KeyState { MISSING, EXPIRED, WRONG_TYPE, LISTPACK, SKIPLIST }

    private static final List<String> OPTIONS = List.of("NX", "XX", "GT", "LT", "CH", "INCR");
    private static final Map<String, Double> MEMBERS =
            Map.of("one", 1.0, "huge", Double.MAX_VALUE, "infinite", Double.POSITIVE_INFINITY);
    private static final List<String> REQUESTS = Combinations.of("ZADD k").thenAnyOf(OPTIONS.toArray(String[]::new))
            .thenOneOf("0 one", "1 one", "2 one", "4.9E-324 one", "-Infinity one", "1.7976931348623157E308 huge",
                    "-Infinity infinite", "Infinity infinite", "0 new", "-Infinity new", "NaN one", "",
                    "2 one 3 new", "3 new 2 new", "2 one NaN new", "2 one 3")
            .lines();
    private static final long TTL = 100;

    @Test
    @Law("STO-9")
    void everyCombinationOfOptionsOnEveryKeyState() {
        for (KeyState state : KeyState.values()) {
            TestDatabase database = TestDatabase.withSettings("zset-max-listpack-entries",
                    state == KeyState.SKIPLIST ? "0" : "128");
            REQUESTS.forEach(request -> check(database, state, request));
        }
    }

    private static void check(TestDatabase database, KeyState state, String request) {
        setUp(database, state);
        boolean exists = state == KeyState.LISTPACK || state == KeyState.SKIPLIST;
        SortedSetModel model = new SortedSetModel(state == KeyState.WRONG_TYPE ? "k" : "other", RespVersion.RESP2);
        if (exists) {
            model.scores("k").putAll(MEMBERS);
        }
        Outcome expected = expected(state, request, model);

        assertThat(database.execute(request)).as("%s on %s", request, state).isEqualTo(expected);
        if (state != KeyState.WRONG_TYPE) {
            assertThat(database.run("ZRANGE k 0 -1 WITHSCORES")).as("after %s on %s", request, state)
                    .isEqualTo(model.wholeRange("k"));
            assertThat(database.expiresAt("k")).as("the TTL after %s on %s", request, state)
                    .isEqualTo(exists ? Optional.of(database.now() + TTL) : Optional.empty());
        }
    }

    private static void setUp(TestDatabase database, KeyState state) {
        database.given("DEL k");
        switch (state) {
            case MISSING -> { }
            case EXPIRED -> database.given("ZADD k 1 one").expireIn("k", TTL).advance(TTL + 1);
            case WRONG_TYPE -> database.given("SET k v");
            case LISTPACK, SKIPLIST -> {
                MEMBERS.forEach((member, score) -> database.given("ZADD k " + score + " " + member));
                database.expireIn("k", TTL);
            }
        }
    }

    /// An expired key is deleted first, unless the arguments are refused before the key is looked up.
    private static Outcome expected(KeyState state, String request, SortedSetModel model) {
        Outcome outcome = model.execute(Latin1Words.request(request));
        if (state != KeyState.EXPIRED || outcome.reply() instanceof Reply.Error) {
            return outcome;
        }
        return new Outcome(outcome.reply(), Stream.concat(Stream.of("x expired k"), outcome.events().stream()).toList(),
                Stream.concat(Stream.of("DEL k"), outcome.effects().stream()).toList(), outcome.changes());
    }
}
