package readis.expiration;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.storage.TestDatabase.START;

import java.util.List;
import java.util.stream.LongStream;
import net.jqwik.api.Example;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.storage.Combinations;
import readis.storage.Outcome;
import readis.storage.TestDatabase;

/// The HEXPIRE family with every condition, in every position, on every state of a field.
class FieldExpireOptionsProperties {

    private static final long TTL = 2000;

    private enum FieldState { MISSING, WITHOUT_TTL, WITH_TTL, EXPIRED }

    @Example
    @Law("EXP-23")
    void everyConditionOnEveryStateOfAField() {
        for (FieldState state : FieldState.values()) {
            for (String condition : List.of("", "NX", "XX", "GT", "LT")) {
                for (long ttl : List.of(0L, TTL - 1000, TTL, TTL + 1000)) {
                    Combinations.of("HEXPIRE h " + ttl / 1000, "HPEXPIRE h " + ttl, "HEXPIREAT h " + (START + ttl) / 1000,
                            "HPEXPIREAT h " + (START + ttl)).thenOneOf(condition + " FIELDS 1 f",
                            condition + " " + condition + " FIELDS 1 f", "FIELDS 1 f " + condition).lines()
                            .forEach(line -> check(state, line.replaceAll(" +", " "), condition, ttl));
                }
            }
        }
    }

    private static void check(FieldState state, String line, String condition, long ttl) {
        TestDatabase database = new TestDatabase(Mortality.BASIC_TYPES, ClockDeadlines::new).advance(-2);
        database.given("HSET h other x" + (state == FieldState.MISSING ? "" : " f x"));
        if (state == FieldState.WITH_TTL || state == FieldState.EXPIRED) {
            database.given("HPEXPIREAT h " + (state == FieldState.EXPIRED ? START - 1 : START + TTL) + " FIELDS 1 f");
        }
        long before = state == FieldState.WITH_TTL ? TTL : state == FieldState.WITHOUT_TTL ? -1 : -2;
        boolean holds = switch (condition) {
            case "NX" -> before == -1;
            case "XX" -> before != -1;
            case "GT" -> before != -1 && ttl > before;
            case "LT" -> before == -1 || ttl < before;
            default -> true;
        };
        String effect = ("HPEXPIREAT h " + (START + ttl) + " " + condition).strip() + " FIELDS 1 f";
        Outcome expected = state == FieldState.EXPIRED ? outcome(-2, "hexpired", "HDEL h f", 0)
                : state == FieldState.MISSING || !holds
                        ? Outcome.unchanged(Reply.array(Reply.integer(before == -2 ? -2 : 0)))
                : ttl == 0 ? outcome(2, "hdel", "HDEL h f", 1) : outcome(1, "hexpire", effect, 1);

        assertThat(database.advance(2).execute(line)).as("%s on a field %s", line, state).isEqualTo(expected);
        long after = expected.changes() == 0 ? before : ttl == 0 ? -2 : ttl;
        assertThat(database.text("HPTTL h FIELDS 2 f other")).as("after %s", line).isEqualTo("[" + after + " -1]");
    }

    private static Outcome outcome(int code, String event, String effect, int changes) {
        return new Outcome(Reply.array(Reply.integer(code)), List.of("h " + event + " h"), List.of(effect), changes);
    }

    @Example
    @Law("EXP-24")
    void hpersistPropagatesOnlyTheFieldsThatLostATtl() {
        TestDatabase database = new TestDatabase(Mortality.BASIC_TYPES, ClockDeadlines::new)
                .given("HSET h a x b x c x", "HPEXPIRE h 1 FIELDS 1 a", "HPEXPIRE h 9 FIELDS 1 b").advance(2);

        assertThat(database.execute("HPERSIST h FIELDS 4 a b c d")).isEqualTo(new Outcome(
                new Reply.Array(LongStream.of(-2, 1, -1, -2).<Reply>mapToObj(Reply::integer).toList()),
                List.of("h hpersist h"), List.of("HPERSIST h FIELDS 1 b"), 1));
        database.given("HPEXPIRE h 5 FIELDS 1 c", "HDEL h a", "HPERSIST h FIELDS 1 c");
        assertThat(database.keyspace().databases().getFirst().partDeadlines().isEmpty()).isTrue();
    }
}
