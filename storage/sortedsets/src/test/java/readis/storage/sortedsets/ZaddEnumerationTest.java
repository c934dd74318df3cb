package readis.storage.sortedsets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.storage.Combinations;
import readis.storage.Outcome;
import readis.storage.TestDatabase;

/// ZADD with all 64 subsets of its options and with boundary scores, on every kind of key state, against a map of scores.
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
        Map<String, Double> scores = new TreeMap<>(exists ? MEMBERS : Map.of());
        Outcome expected = expected(state, request, scores);

        assertThat(database.execute(request)).as("%s on %s", request, state).isEqualTo(expected);
        if (state != KeyState.WRONG_TYPE) {
            assertThat(database.run("ZRANGE k 0 -1 WITHSCORES")).as("after %s on %s", request, state)
                    .isEqualTo(range(scores));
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

    /// The model: applies the request to `scores`. Arguments are checked before the key is looked up.
    private static Outcome expected(KeyState state, String request, Map<String, Double> scores) {
        List<String> words = List.of(request.split(" "));
        List<String> options = words.stream().filter(OPTIONS::contains).toList();
        List<String> pairs = words.subList(2 + options.size(), words.size());
        Optional<String> error = argumentError(options, pairs);
        if (error.isPresent()) {
            return Outcome.error(error.get());
        }
        if (state == KeyState.WRONG_TYPE) {
            return Outcome.error("WRONGTYPE Operation against a key holding the wrong kind of value");
        }
        boolean isNewKey = scores.isEmpty();
        Applied applied = apply(options, pairs, scores);
        List<String> events = new ArrayList<>(state == KeyState.EXPIRED ? List.of("x expired k") : List.of());
        List<String> effects = new ArrayList<>(state == KeyState.EXPIRED ? List.of("DEL k") : List.of());
        if (applied.changes() > 0) {
            events.addAll(isNewKey ? List.of("n new k") : List.of());
            events.add(options.contains("INCR") ? "z zincr k" : "z zadd k");
            effects.add(request);
        }
        return new Outcome(applied.reply(), events, effects, applied.changes());
    }

    private static Optional<String> argumentError(List<String> options, List<String> pairs) {
        if (options.size() + pairs.size() < 2) {
            return Optional.of("ERR wrong number of arguments for 'zadd' command");
        }
        if (pairs.isEmpty() || pairs.size() % 2 == 1) {
            return Optional.of("ERR syntax error");
        }
        if (options.contains("NX") && options.contains("XX")) {
            return Optional.of("ERR XX and NX options at the same time are not compatible");
        }
        if (options.stream().filter(List.of("NX", "GT", "LT")::contains).count() > 1) {
            return Optional.of("ERR GT, LT, and/or NX options at the same time are not compatible");
        }
        if (options.contains("INCR") && pairs.size() > 2) {
            return Optional.of("ERR INCR option supports a single increment-element pair");
        }
        return pairs.contains("NaN") ? Optional.of("ERR value is not a valid float") : Optional.empty();
    }

    private record Applied(Reply reply, int changes) {
    }

    private static Applied apply(List<String> options, List<String> pairs, Map<String, Double> scores) {
        int sizeBefore = scores.size();
        int changes = 0;
        Reply newScore = Reply.NULL;
        for (int i = 0; i < pairs.size(); i += 2) {
            String member = pairs.get(i + 1);
            boolean exists = scores.containsKey(member);
            if (options.contains(exists ? "NX" : "XX")) {
                continue;
            }
            double old = scores.getOrDefault(member, 0.0);
            double score = Double.parseDouble(pairs.get(i)) + (options.contains("INCR") ? old : 0);
            if (Double.isNaN(score)) {
                return new Applied(Reply.error("ERR resulting score is not a number (NaN)"), 0);
            }
            if (exists && (options.contains("GT") && score <= old || options.contains("LT") && score >= old)) {
                continue;
            }
            scores.put(member, score);
            changes += !exists || score != old ? 1 : 0;
            newScore = new Reply.Double(score);
        }
        int count = options.contains("CH") ? changes : scores.size() - sizeBefore;
        return new Applied(options.contains("INCR") ? newScore : Reply.integer(count), changes);
    }

    private static Reply range(Map<String, Double> scores) {
        List<Reply> items = new ArrayList<>();
        scores.keySet().stream().sorted(Comparator.comparing(scores::get))
                .forEach(member -> items.addAll(List.of(Reply.bulk(member), new Reply.Double(scores.get(member)))));
        return new Reply.Array(items);
    }
}
