package readis.expiration;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.storage.KeyModel.TTL;
import static readis.storage.KeyModel.require;
import static readis.storage.TestDatabase.START;

import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.storage.Combinations;
import readis.storage.HiddenExpiry;
import readis.storage.KeyModel;
import readis.storage.TestDatabase;

/// The EXPIRE family with every combination of options and every boundary time, on every state of the key. The models
/// follow `expire.c`.
class ExpireOptionsProperties {

    private static final Combinations EXPIRES = Combinations.of("EXPIRE k", "PEXPIRE k", "EXPIREAT k", "pexpireat k");
    /// In each of the four units: the current time, the key's expiry time and the limits of a `long`, with their neighbours.
    private static final List<?> AMOUNTS = Stream.concat(
            LongStream.of(0, TTL / 1000, TTL, START / 1000, (START + TTL) / 1000, START, START + TTL, Long.MIN_VALUE + 1,
                    Long.MIN_VALUE / 1000, (Long.MAX_VALUE - START) / 1000, Long.MAX_VALUE / 1000, Long.MAX_VALUE - START,
                    Long.MAX_VALUE - 1).flatMap(amount -> LongStream.of(amount - 1, amount, amount + 1)).boxed(),
            Stream.of("9223372036854775808", "1.5")).toList();

    private final TestDatabase database = new TestDatabase(Mortality.ROOMS, ClockDeadlines::new);

    @Property(tries = 200)
    @Law("EXP-7")
    void aKeyExpiresOneMillisecondAfterItsDeadline(@ForAll @IntRange(min = 1) int ttl) {
        database.run("SET a x PX " + ttl);
        database.advance(ttl);
        assertThat(database.run("GET a")).as("at the deadline").isEqualTo(Reply.bulk("x"));
        database.advance(1);
        assertThat(database.run("GET a")).as("one millisecond later").isEqualTo(Reply.NULL);
    }

    @Example
    @Law("EXP-5")
    void everyUnitWithEveryBoundaryTime() {
        KeyModel.assertOnEveryState(database, List.of("x"),
                EXPIRES.thenOneOf(AMOUNTS).thenOneOf("", "NX", "XX", "GT", "LT", "XX GT", "XX LT"),
                ExpireOptionsProperties::expire);
    }

    @Example
    @Law("EXP-6")
    void upToThreeConditionsInAnyOrder() {
        KeyModel.assertOnEveryState(database, List.of("x"), Combinations.of("PEXPIRE k")
                .thenOneOf(List.of(0, TTL - 1, TTL, TTL + 1, "x")).thenSequencesOf(3, "NX", "xx", "GT", "lt", "ever"),
                ExpireOptionsProperties::expire);
    }

    private static Reply expire(KeyModel key, List<String> words) {
        String command = words.getFirst().toLowerCase(Locale.ROOT);
        Set<String> options = words.stream().skip(3).map(word -> word.toUpperCase(Locale.ROOT)).collect(Collectors.toSet());
        require(!options.contains("EVER"), "ERR Unsupported option ever");
        require(!options.contains("NX") || options.size() == 1,
                "ERR NX and XX, GT or LT options at the same time are not compatible");
        require(!options.containsAll(List.of("GT", "LT")), "ERR GT and LT options at the same time are not compatible");
        BigInteger millis = KeyModel.integer(words.get(2)).multiply(BigInteger.valueOf(command.startsWith("p") ? 1 : 1000));
        BigInteger time = millis.add(BigInteger.valueOf(command.endsWith("at") ? 0 : key.now()));
        require(millis.bitLength() < 64 && time.bitLength() < 64, "ERR invalid expire time in '" + command + "' command");
        if (key.lookUp().isEmpty()) {
            return Reply.integer(0);
        }
        // A key without a TTL expires later than any time.
        int comparison = key.expiresAt().map(current -> Long.compare(time.longValue(), current)).orElse(-1);
        if (options.contains(key.expiresAt().isPresent() ? "NX" : "XX") || options.contains("GT") && comparison <= 0
                || options.contains("LT") && comparison >= 0) {
            return Reply.integer(0);
        }
        if (time.longValue() <= key.now()) {
            key.delete();
        } else {
            key.expireAt(Optional.of(time.longValue()));
            key.changed("PEXPIREAT k " + time, "g expire");
        }
        return Reply.integer(1);
    }

    @Example
    @Law("EXP-4")
    void persistRemovesATtlAndNothingElse() {
        KeyModel.assertOnEveryState(database, List.of("x"), Combinations.of("PERSIST k"), (key, _) -> {
            boolean hasTtl = key.lookUp().isPresent() && key.expiresAt().isPresent();
            if (hasTtl) {
                key.expireAt(Optional.empty());
                key.changed("PERSIST k", "g persist");
            }
            return Reply.flag(hasTtl);
        });
    }

    @Example
    @Law("EXP-3")
    void askingForATtlChangesNothing() {
        Combinations questions = Combinations.of("TTL k", "PTTL k", "EXPIRETIME k", "PEXPIRETIME k");
        KeyModel.assertOnEveryState(database, List.of("x"), questions, (key, words) -> {
            long origin = words.getFirst().endsWith("TTL") ? key.now() : 0;
            long unit = words.getFirst().startsWith("P") ? 1 : 1000;
            return Reply.integer(key.read().isEmpty() ? -2 : key.expiresAt().map(time -> (time - origin) / unit)
                    .orElse(-1L));
        });
    }

    @Example
    void secondsAreRoundedToTheNearest() {
        assertThat(Stream.of(499, 500, 1499, 1500).map(ttl -> database.given("SET k x PX " + ttl).text("TTL k")))
                .containsExactly("0", "1", "1", "2");
    }

    /// The master's DEL, which follows in the stream or the AOF, decides.
    @Example
    void aReplicaStoresATimeThatHasPassed() {
        TestDatabase replica = new TestDatabase(Mortality.ROOMS, HiddenExpiry::new);

        for (String line : List.of("PEXPIREAT k 1", "GETEX k PXAT 1")) {
            assertThat(replica.given("SET k x", line).expiresAt("k")).as(line).contains(1L);
        }
    }
}
