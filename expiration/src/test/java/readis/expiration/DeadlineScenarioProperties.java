package readis.expiration;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.expiration.ExpirationEvents.FULL_EXPIRY;
import static readis.expiration.ExpirationEvents.SLOW_CYCLE;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.storage.Combinations;
import readis.storage.HandClock;
import readis.storage.TestDatabase;
import readis.storage.Value;
import readis.storage.scenarios.ScenarioServer;

/// Enumerates the ways to set, keep and discard the deadline of the key `k`.
class DeadlineScenarioProperties {

    /// The end of the test clock's first second, in Unix ms.
    private static final long DEADLINE = HandClock.BEGINNING + 1000;
    private static final long NO_TTL = -1;
    private static final long NO_KEY = -2;

    private final ScenarioServer server = ExpirationEvents.newServer();

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("EXP-2")
    void onlyKeepttlKeepsTheDeadline(@ForAll("overwrites") List<String> scenario) {
        run(scenario.subList(0, scenario.size() - 1));
        String set = scenario.getLast();
        boolean wasLive = server.now() <= DEADLINE;
        server.conversation().heardEvents();
        Reply reply = server.run(set);
        boolean isStored = server.conversation().heardEvents().contains("set k") || reply.equals(Reply.OK);

        long expected = wasLive ? DEADLINE : NO_KEY;
        if (isStored && !(wasLive && set.contains("KEEPTTL"))) {
            Matcher ttl = Pattern.compile("(?:PX|PSETEX k) (\\d+)").matcher(set);
            expected = ttl.find() ? server.now() + Long.parseLong(ttl.group(1)) : NO_TTL;
        }
        assertReply("PEXPIRETIME k", expected);
    }

    /// The old value has each encoding, or another type. It may equal the new one, and may have expired.
    @Provide
    Arbitrary<List<String>> overwrites() {
        List<String> sets = new ArrayList<>(Combinations.of("SET k x", "SET k 1")
                .thenOneOf("", "NX", "XX", "IFEQ x", "IFNE y").thenAnyOf("GET")
                .thenOneOf("", "KEEPTTL", "PX 5", "PX 5000").lines());
        sets.addAll(List.of("SET k x KEEPTTL GET XX", "SET k \"\"", "SET k 20001", "SET k " + "x".repeat(50), "GETSET k x",
                "SETNX k x", "PSETEX k 5 x", "MSET j x k x", "MSETNX k x", "MSETEX 2 j x k x", "MSETEX 2 j x k x KEEPTTL"));
        return inSequence(List.of(
                List.of("SET k x", "SET k 1", "SET k 20000", "SETRANGE k 0 x", "SET k " + "y".repeat(50), "RPUSH k x",
                        "HSETEX k EX 9 FIELDS 1 f x"),
                List.of("PEXPIRE k 1000"), List.of("", "-- 1000 ms pass --", "-- 1001 ms pass --"), sets));
    }

    /// The table of deadlines grows and shrinks meanwhile.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("EXP-2")
    void setDiscardsEachOfManyDeadlines(@ForAll("massOverwrites") List<String> scenario) {
        run(scenario);
        assertThat(server.data().entrySet()).as("the keys that still have a TTL")
                .filteredOn(key -> key.getValue().deadline() != Value.NEVER).isEmpty();
    }

    @Provide
    Arbitrary<List<String>> massOverwrites() {
        return Arbitraries.integers().between(1, 40).map("SET k{1..%s} x"::formatted)
                .map(sets -> List.of("SELECT 1", sets + " EX 9", sets));
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("EXP-7")
    void aKeyExistsUntilTheEndOfItsDeadline(@ForAll("lifetimes") List<String> scenario) {
        Map<String, String> whileLive = new TreeMap<>(Map.of("GET k", "1", "EXISTS k", "1", "TYPE k", "string",
                "PTTL k", "0", "TTL k", "0", "KEYS k", "[k]", "SCAN 0", "[0 [k]]", "RANDOMKEY", "k"));
        run(scenario);
        whileLive.forEach(this::assertReply);
        assertReply("PEXPIRETIME k", server.now());
        server.run("-- 1 ms pass --");
        assertThat(server.text("KEYS k")).as("KEYS k, 1 ms later").isEqualTo("[]");
        assertThat(server.text("PTTL k")).as("PTTL k, 1 ms later").isEqualTo("-2");
    }

    /// Each command and unit sets a deadline, also in place of another one. In its millisecond, something uses the key.
    @Provide
    Arbitrary<List<String>> lifetimes() {
        List<String> lifetimes = new ArrayList<>();
        for (long ttl : List.of(1L, 300L, 1000L, 5_000_000_000L)) {
            long deadline = HandClock.BEGINNING + 700 + ttl;
            List<String> commands = new ArrayList<>(settersOf("PEXPIRE", "PX", ttl));
            commands.add("PSETEX k " + ttl + " 1");
            commands.addAll(settersOf("PEXPIREAT", "PXAT", deadline));
            if (ttl % 1000 == 0) {
                commands.addAll(settersOf("EXPIRE", "EX", ttl / 1000));
                commands.add("SETEX k " + ttl / 1000 + " 1");
            }
            if (deadline % 1000 == 0) {
                commands.addAll(settersOf("EXPIREAT", "EXAT", deadline / 1000));
            }
            commands.forEach(command -> lifetimes.add(command + "\n-- " + ttl + " ms pass --"));
        }
        return inSequence(List.of(List.of("-- 700 ms pass --"), List.of("SET k 1", "SET k 1 PX 500"), lifetimes,
                List.of("", SLOW_CYCLE, FULL_EXPIRY, "SET k 1 KEEPTTL", "SET k 2 NX", "INCRBY k 0", "PEXPIRE k 9 NX",
                        "RENAME k j\nRENAME j k", "MOVE k 1\nSELECT 1", "COPY k k DB 1\nSELECT 1", "SWAPDB 0 1\nSELECT 1")));
    }

    private static List<String> settersOf(String expire, String option, long amount) {
        return Combinations.of(expire + " k", "SET k 1 " + option, "GETEX k " + option, "MSETEX 1 k 1 " + option)
                .thenOneOf(List.of(amount)).lines();
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("EXP-7")
    void aKeyCanBeChangedUntilTheEndOfItsDeadline(@ForAll("lastChanges") List<String> scenario) {
        run(scenario.subList(0, scenario.size() - 1));
        assertReply(scenario.getLast(), server.now() <= DEADLINE ? 1 : 0);
    }

    @Provide
    Arbitrary<List<String>> lastChanges() {
        return inSequence(List.of(List.of("SET k x", "RPUSH k x", "HSETEX k EX 9 FIELDS 1 f x"), List.of("PEXPIRE k 1000"),
                List.of("-- 1000 ms pass --", "-- 1001 ms pass --"),
                List.of("DEL k", "UNLINK k", "TOUCH k", "PERSIST k", "EXPIRE k 5", "EXPIRE k 5 GT",
                        "MOVE k 1", "COPY k j")));
    }

    /// `ExpireOptionsProperties` tries the conditions and extreme times, in database 0.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("EXP-5")
    void everyUnitHasTheSameEffectInTheSelectedDatabase(@ForAll @IntRange(min = -1, max = 1) int seconds) {
        long deadline = HandClock.BEGINNING + 1000L * seconds;
        for (String expire : List.of("EXPIRE k " + seconds, "PEXPIRE k " + 1000 * seconds, "EXPIREAT k " + deadline / 1000,
                "PEXPIREAT k " + deadline)) {
            TestDatabase database = new TestDatabase(Mortality.ROOMS, ClockDeadlines::new).given("SELECT 1", "SET k x");
            assertThat(database.execute(expire).effects()).as("the effects of %s in database 1", expire)
                    .isEqualTo(List.of(seconds > 0 ? "1:PEXPIREAT k " + deadline : "1:DEL k"));
        }
    }

    /// All scenarios with one choice from each stage. A choice has any number of lines.
    private static Arbitrary<List<String>> inSequence(List<List<String>> stages) {
        return Combinators.combine(stages.stream().map(choices -> Arbitraries.of(choices)).toList())
                .as(chosen -> chosen.stream().flatMap(String::lines).toList());
    }

    private void run(List<String> scenario) {
        server.reset();
        scenario.forEach(server::run);
    }

    private void assertReply(String command, Object expected) {
        assertThat(server.text(command)).as("then %s", command).isEqualTo(expected.toString());
    }
}
