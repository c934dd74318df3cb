package readis.storage.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.storage.Combinations;
import readis.storage.Outcome;
import readis.storage.TestDatabase;

/// XADD with every combination of its options and with boundary IDs, on every kind of key state. The model is a list of
/// IDs, each a 128-bit number. Redis 8's options are in `cases.txt`.
class XaddEnumerationTest {

    private static final String MAX = "18446744073709551615";
    private static final BigInteger MILLISECOND = BigInteger.TWO.pow(64);
    private static final int NODE_SIZE = 2;

    private enum KeyState {
        MISSING("0-0"), EXPIRED("0-0"), WRONG_TYPE("0-0"),
        EMPTIED("3-1"),
        THREE_NODES("3-1", "1-1", "1-2", "2-0", "3-0", "3-1"),
        LAST_SEQUENCE("3-" + MAX, "3-" + MAX),
        AHEAD_OF_THE_CLOCK("9999999999999-" + MAX, "9999999999999-" + MAX),
        EXHAUSTED(MAX + "-" + MAX, MAX + "-" + MAX);

        private final String lastId;
        private final String entries;

        KeyState(String lastId, String... entries) {
            this.lastId = lastId;
            this.entries = String.join(" ", entries);
        }

        List<String> entries() {
            return entries.isEmpty() ? List.of() : List.of(entries.split(" "));
        }

        boolean isStream() {
            return !lastId.equals("0-0");
        }
    }

    private static final List<String> TRIMMINGS = Combinations.of("MAXLEN", "MINID").thenOneOf("", "=", "~")
            .thenOneOf("0", "1", "3", "6").lines();
    private static final List<String> REQUESTS = Combinations.of("XADD k").thenAnyOf("NOMKSTREAM")
            .thenOneOf(Stream.concat(Stream.of(""), TRIMMINGS.stream()).toList()).thenOneOf("", "LIMIT 0", "LIMIT 2")
            .thenOneOf("*", "0-0", "0-*", "3-1", "3-2", "3-*", "4", MAX + "-" + MAX).thenOneOf("f v").lines();

    @Test
    @Law("STO-50")
    void everyCombinationOfOptionsOnEveryKeyState() {
        for (KeyState state : KeyState.values()) {
            TestDatabase database = TestDatabase.withSettings("stream-node-max-entries", String.valueOf(NODE_SIZE));
            REQUESTS.forEach(request -> check(database, state, request));
        }
    }

    private static void check(TestDatabase database, KeyState state, String request) {
        setUp(database, state);
        Optional<Long> expiresAt = database.expiresAt("k").filter(_ -> state != KeyState.EXPIRED);
        List<BigInteger> ids = new ArrayList<>(state.entries().stream().map(XaddEnumerationTest::number).toList());
        Outcome expected = expected(state, new Xadd(List.of(request.split(" "))), database.now(), ids);

        assertThat(database.execute(request)).as("%s on %s", request, state).isEqualTo(expected);
        if (state != KeyState.WRONG_TYPE) {
            assertThat(ReplyText.of(database.run("XRANGE k - +"))).as("after %s on %s", request, state)
                    .isEqualTo("[" + String.join(" ", ids.stream().map(id -> "[" + text(id) + " [f v]]").toList()) + "]");
            assertThat(database.expiresAt("k")).as("the TTL after %s on %s", request, state).isEqualTo(expiresAt);
        }
    }

    private static void setUp(TestDatabase database, KeyState state) {
        database.given("DEL k");
        switch (state) {
            case MISSING -> { }
            case EXPIRED -> database.given("XADD k 9 f v").expireIn("k", 1).advance(2);
            case WRONG_TYPE -> database.given("SET k v");
            case EMPTIED -> database.given("XADD k MAXLEN 0 " + state.lastId + " f v").expireIn("k", 100);
            default -> {
                state.entries().forEach(id -> database.given("XADD k " + id + " f v"));
                database.expireIn("k", 100);
            }
        }
    }

    /// The parts of a request.
    private record Xadd(List<String> words) {

        boolean has(String word) {
            return words.contains(word);
        }

        boolean trims() {
            return has("MAXLEN") || has("MINID");
        }

        int idAt() {
            return words.size() - 3;
        }

        int thresholdAt() {
            return idAt() - (has("LIMIT") ? 3 : 1);
        }

        int limit() {
            return has("LIMIT") ? Integer.parseInt(words.get(idAt() - 1)) : 0;
        }
    }

    /// The model: applies the request to `ids`. Arguments are checked before the key is looked up.
    private static Outcome expected(KeyState state, Xadd request, long now, List<BigInteger> ids) {
        Optional<String> error = argumentError(request);
        if (error.isPresent()) {
            return Outcome.error(error.get());
        }
        if (state == KeyState.WRONG_TYPE) {
            return Outcome.error("WRONGTYPE Operation against a key holding the wrong kind of value");
        }
        List<String> events = new ArrayList<>(state == KeyState.EXPIRED ? List.of("x expired k") : List.of());
        List<String> effects = new ArrayList<>(state == KeyState.EXPIRED ? List.of("DEL k") : List.of());
        if (!state.isStream() && request.has("NOMKSTREAM")) {
            return new Outcome(Reply.NULL, events, effects, 0);
        }
        if (state == KeyState.EXHAUSTED) {
            return Outcome.error("ERR The stream has exhausted the last possible ID, unable to add more items");
        }
        BigInteger id = newId(request.words().get(request.idAt()), number(state.lastId), now);
        if (id.compareTo(number(state.lastId)) <= 0) {
            return Outcome.error("ERR The ID specified in XADD is equal or smaller than the target stream top item");
        }
        ids.add(id);
        events.addAll(state.isStream() ? List.of("t xadd k") : List.of("n new k", "t xadd k"));
        if (request.trims() && trim(request, ids)) {
            events.add("t xtrim k");
        }
        effects.add(effect(request, id, ids));
        return new Outcome(Reply.bulk(text(id)), events, effects, 1);
    }

    private static Optional<String> argumentError(Xadd request) {
        if (request.limit() > 0 && !request.trims()) {
            return Optional.of("ERR syntax error, LIMIT cannot be used without specifying a trimming strategy");
        }
        if (request.has("LIMIT") && !request.has("~")) {
            return Optional.of("ERR syntax error, LIMIT cannot be used without the special ~ option");
        }
        return request.has("0-0") ? Optional.of("ERR The ID specified in XADD must be greater than 0-0") : Optional.empty();
    }

    private static BigInteger newId(String wanted, BigInteger last, long now) {
        BigInteger next = last.add(BigInteger.ONE);
        if (wanted.equals("*")) {
            return number(now + "-0").max(next);
        }
        BigInteger given = number(wanted.replace("*", "0"));
        boolean continues = wanted.endsWith("*") && given.divide(MILLISECOND).equals(next.divide(MILLISECOND));
        return continues ? next : given;
    }

    /// Removes the oldest IDs, and returns whether there were any. `~` removes whole nodes only.
    private static boolean trim(Xadd request, List<BigInteger> ids) {
        String threshold = request.words().get(request.thresholdAt());
        int excess = request.has("MAXLEN") ? Math.max(0, ids.size() - Integer.parseInt(threshold))
                : (int) ids.stream().filter(id -> id.compareTo(number(threshold)) < 0).count();
        if (request.has("~")) {
            int allowed = request.limit() == 0 ? excess : Math.min(excess, request.limit());
            excess = allowed == ids.size() ? allowed : allowed - allowed % NODE_SIZE;
        }
        ids.subList(0, excess).clear();
        return excess > 0;
    }

    /// A replica has another clock and other nodes, so it gets the chosen ID and an exact threshold.
    private static String effect(Xadd request, BigInteger id, List<BigInteger> left) {
        List<String> words = new ArrayList<>(request.words());
        if (request.has("~") || words.get(request.idAt()).endsWith("*")) {
            words.set(request.idAt(), text(id));
        }
        if (request.has("~")) {
            String firstId = left.isEmpty() ? MAX + "-" + MAX : text(left.getFirst());
            words.set(request.thresholdAt() - 1, "=");
            words.set(request.thresholdAt(), request.has("MAXLEN") ? String.valueOf(left.size()) : firstId);
            words.subList(request.thresholdAt() + 1, request.idAt()).clear();
        }
        return String.join(" ", words);
    }

    private static BigInteger number(String id) {
        String[] parts = (id + "-0").split("-", -1);
        return new BigInteger(parts[0]).multiply(MILLISECOND).add(new BigInteger(parts[1]));
    }

    private static String text(BigInteger id) {
        return id.divide(MILLISECOND) + "-" + id.mod(MILLISECOND);
    }
}
