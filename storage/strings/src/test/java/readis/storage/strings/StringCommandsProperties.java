package readis.storage.strings;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.storage.KeyModel.integer;
import static readis.storage.KeyModel.require;
import static readis.storage.TestDatabase.START;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.storage.Combinations;
import readis.storage.KeyModel;
import readis.storage.Latin1Words;
import readis.storage.Outcome;
import readis.storage.TestDatabase;

/// The string commands other than SET and GETEX, with boundary arguments on every state of the key.
class StringCommandsProperties {

    private static final int LONGEST = 24;
    private static final String DIGEST_OF_1 = "65cd25028f98f158";
    private static final List<String> NUMBERS = Stream.of(Long.MIN_VALUE, Long.MIN_VALUE + 1, -1, 0, 1, Long.MAX_VALUE - 1,
            Long.MAX_VALUE, "9223372036854775808", "01", "x").map(String::valueOf).toList();

    private final TestDatabase database = new TestDatabase((keyspace, clock) -> StringRoom.rows(keyspace, clock,
            () -> LONGEST));

    /// The result of a lookup, which must not be of another type.
    static Optional<String> string(KeyModel key, Optional<String> found) {
        require(!key.isOtherType(), "WRONGTYPE Operation against a key holding the wrong kind of value");
        return found;
    }

    private static Reply bulk(Optional<String> value) {
        return value.<Reply>map(Reply::bulk).orElse(Reply.NULL);
    }

    @Example
    @Law("STO-18")
    void wholeValues() {
        Combinations lines = Combinations.of("GET k", "MGET k", "STRLEN k", "GETDEL k", "GETSET k new", "SETNX k new",
                "MSET k new", "MSETNX k new", "DELIFEQ k old");
        KeyModel.assertOnEveryState(database, List.of("old", "", "-12"), lines, (key, words) -> switch (words.getFirst()) {
            case "GET" -> bulk(string(key, key.read()));
            case "MGET" -> Reply.array(bulk(key.read().filter(_ -> !key.isOtherType())));
            case "STRLEN" -> Reply.integer(string(key, key.read()).orElse("").length());
            case "GETDEL" -> bulk(string(key, key.read()).filter(_ -> delete(key)));
            case "GETSET" -> set(key, "SET k new", bulk(string(key, key.read())));
            case "MSET" -> set(key, "MSET k new", Reply.OK);
            case "DELIFEQ" -> Reply.flag(string(key, key.lookUp()).equals(Optional.of("old")) && delete(key));
            default -> key.lookUp().isPresent() ? Reply.integer(0) : set(key, String.join(" ", words), Reply.integer(1));
        });
    }

    private static Reply set(KeyModel key, String effect, Reply reply) {
        key.store("new");
        key.expireAt(Optional.empty());
        key.changed(effect, "$ set");
        return reply;
    }

    private static boolean delete(KeyModel key) {
        key.delete();
        return true;
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("STO-18")
    void delexDeletesIfItsConditionHolds(@ForAll("delexCommands") String line) {
        KeyModel.assertOnEveryState(database, List.of("1", "", "other"), Combinations.of(line), (key, words) ->
                Reply.flag(key.lookUp().filter(value -> matches(key, value, words)).isPresent() && delete(key)));
    }

    @Provide
    Arbitrary<String> delexCommands() {
        return Arbitraries.oneOf(Arbitraries.just("DELEX k"), Arbitraries.of(Combinations.of("DELEX k")
                .thenOneOf("IFEQ", "IFNE", "IFDEQ", "IFDNE", "IF")
                .thenOneOf("1", DIGEST_OF_1, DIGEST_OF_1.toUpperCase(Locale.ROOT), "0000000000000000").lines()));
    }

    private static boolean matches(KeyModel key, String value, List<String> words) {
        if (words.size() == 2) {
            return true;
        }
        String condition = words.get(2);
        String operand = words.get(3);
        boolean byDigest = condition.startsWith("IFD");
        require(!key.isOtherType(), "ERR Key should be of string type if conditions are specified");
        require(!condition.equals("IF"), "ERR Invalid condition. Use IFEQ, IFNE, IFDEQ, or IFDNE");
        require(!byDigest || operand.length() == 16, "ERR must be exactly 16 hexadecimal characters");
        boolean isEqual = byDigest ? value.equals("1") && operand.equalsIgnoreCase(DIGEST_OF_1) : value.equals(operand);
        return isEqual == condition.endsWith("EQ");
    }

    @Example
    @Law("STO-18")
    void counters() {
        for (Combinations lines : List.of(Combinations.of("INCR k", "DECR k"),
                Combinations.of("INCRBY k", "DECRBY k").thenOneOf(NUMBERS))) {
            KeyModel.assertOnEveryState(database, NUMBERS, lines, StringCommandsProperties::increment);
        }
    }

    @Property(tries = 300)
    @Law("STO-18")
    void countersReadAndPrintNumbersOfEveryLength(@ForAll("numbers") String value, @ForAll("numbers") String amount) {
        KeyModel.assertOnEveryState(database, List.of(value),
                Combinations.of("INCR k", "DECR k", "INCRBY k " + amount, "DECRBY k " + amount),
                StringCommandsProperties::increment);
    }

    @Provide
    Arbitrary<String> numbers() {
        return Latin1Words.numbers();
    }

    private static Reply increment(KeyModel key, List<String> words) {
        BigInteger amount = words.size() == 2 ? BigInteger.ONE : integer(words.get(2));
        BigInteger increment = words.getFirst().startsWith("DECR") ? amount.negate() : amount;
        require(increment.bitLength() < 64, "ERR decrement would overflow");
        BigInteger sum = integer(string(key, key.lookUp()).orElse("0")).add(increment);
        require(sum.bitLength() < 64, "ERR increment or decrement would overflow");
        key.store(sum.toString());
        key.changed(String.join(" ", words), "$ incrby");
        return Reply.integer(sum.longValue());
    }

    /// These numbers are exact in binary; [LongDoubleProperties] checks the rounding.
    @Example
    @Law("STO-18")
    void floatCounters() {
        List<String> numbers = List.of("0", "3", "-0.5", "1e2", "inf", "x");
        KeyModel.assertOnEveryState(database, numbers, Combinations.of("INCRBYFLOAT k").thenOneOf(numbers), (key, words) -> {
            List<String> terms = List.of(string(key, key.lookUp()).orElse("0"), words.get(2));
            require(!terms.contains("x"), "ERR value is not a valid float");
            require(!terms.contains("inf"), "ERR increment would produce NaN or Infinity");
            String sum = new BigDecimal(terms.getFirst()).add(new BigDecimal(terms.getLast())).stripTrailingZeros()
                    .toPlainString();
            key.store(sum);
            key.changed("SET k " + sum + " KEEPTTL", "$ incrbyfloat");
            return Reply.bulk(sum);
        });
    }

    @Example
    @Law("STO-18")
    void getrange() {
        List<?> indexes = List.of(Long.MIN_VALUE, -5, -4, -3, -2, -1, 0, 1, 2, 3, 1L << 32, Long.MAX_VALUE, "x");
        Combinations lines = Combinations.of("GETRANGE k", "SUBSTR k").thenOneOf(indexes).thenOneOf(indexes);
        KeyModel.assertOnEveryState(database, List.of("", "abc", "-12"), lines, (key, words) -> {
            long start = integer(words.get(2)).longValue();
            long end = integer(words.get(3)).longValue();
            String value = string(key, key.read()).orElse("");
            long first = start < 0 ? value.length() + start : start;
            long last = Math.max(0, end < 0 ? value.length() + end : end);
            return Reply.bulk(IntStream.range(0, value.length())
                    .filter(i -> first <= i && i <= last && !(start < 0 && end < start))
                    .mapToObj(i -> value.substring(i, i + 1)).collect(Collectors.joining()));
        });
    }

    @Example
    @Law("STO-18")
    void appendAndSetrange() {
        List<String> values = List.of("", "abc", "-12", "a".repeat(LONGEST - 2));
        KeyModel.assertOnEveryState(database, values, Combinations.of("APPEND k").thenOneOf("7", "xy", "xyz"),
                (key, words) -> write(key, words, string(key, key.lookUp()).orElse("").length(), "$ append"));
        Combinations lines = Combinations.of("SETRANGE k")
                .thenOneOf(List.of(-1, 0, 2, 3, 5, LONGEST - 2, LONGEST - 1, 1L << 32, Long.MAX_VALUE, "x")).thenOneOf("xy");
        KeyModel.assertOnEveryState(database, values, lines, (key, words) -> {
            require(integer(words.get(2)).signum() >= 0, "ERR offset is out of range");
            return write(key, words, Long.parseLong(words.get(2)), "$ setrange");
        });
    }

    private static Reply write(KeyModel key, List<String> words, long offset, String event) {
        StringBuilder value = new StringBuilder(string(key, key.lookUp()).orElse(""));
        String part = words.getLast();
        require(offset <= LONGEST - part.length(), "ERR string exceeds maximum allowed size (proto-max-bulk-len)");
        value.setLength(Math.max(value.length(), (int) offset + part.length()));
        key.store(value.replace((int) offset, (int) offset + part.length(), part).toString());
        key.changed(String.join(" ", words), event);
        return Reply.integer(value.length());
    }

    @Example
    void setrangeOfNothingCreatesNoKey() {
        database.given("SET a abc");

        assertThat(Stream.of("a", "b")
                .map(key -> database.execute(database.session(), Request.of("SETRANGE", key, "99", ""))))
                .containsExactly(Outcome.unchanged(Reply.integer(3)), Outcome.unchanged(Reply.integer(0)));
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("STO-18")
    void severalKeysAreSetTogetherOrNotAtAll(@ForAll("msetexOptions") String options, @ForAll boolean hasA,
            @ForAll boolean hasB) {
        TestDatabase each = new TestDatabase();
        Map<String, Boolean> existed = Map.of("a", hasA, "b", hasB);
        Stream.of("a", "b").filter(existed::get).forEach(key -> each.given("SET " + key + " old PX 9"));
        boolean sets = options.contains("NX") ? !hasA && !hasB : !options.contains("XX") || (hasA && hasB);
        boolean keepsTtl = options.contains("KEEPTTL");
        Optional<Long> newTime = Optional.of(START + 2000).filter(_ -> options.matches(".*[EP]X.*"));
        String ttl = newTime.map(time -> " PXAT " + time).orElse(keepsTtl ? " KEEPTTL" : "");

        Outcome outcome = each.execute("MSETEX 2 a 1 b 2 " + options);

        assertThat(outcome.reply()).isEqualTo(Reply.flag(sets));
        assertThat(outcome.effects()).isEqualTo(sets ? List.of("SET a 1" + ttl, "SET b 2" + ttl) : List.of());
        Map.of("a", "1", "b", "2").forEach((key, value) -> {
            Optional<String> oldValue = Optional.of("old").filter(_ -> existed.get(key));
            assertThat(each.value(key)).isEqualTo(sets ? Optional.of(value) : oldValue);
            assertThat(each.expiresAt(key)).isEqualTo(sets && !keepsTtl ? newTime : oldValue.map(_ -> START + 9));
        });
    }

    /// All four times mean two seconds from now.
    @Provide
    Arbitrary<String> msetexOptions() {
        return Arbitraries.of(Combinations.of("", "NX", "XX")
                .thenOneOf("", "KEEPTTL", "EX 2", "PX 2000", "EXAT " + (START / 1000 + 2), "PXAT " + (START + 2000))
                .lines());
    }

    @Example
    @Law("STO-8")
    void badArgumentsChangeNothing() {
        Map.of("ERR invalid numkeys value", Combinations.of("MSETEX").thenOneOf("0", "x", "2147483648").thenOneOf("a 1"),
                "ERR wrong number of key-value pairs", Combinations.of("MSETEX 2 a 1 b", "MSETEX 2147483647 a 1"),
                "ERR syntax error", Combinations.of("MSETEX 1 a 1").thenOneOf("GET", "IFEQ 1", "NX XX"),
                "ERR invalid expire time in 'msetex' command", Combinations.of("MSETEX 1 a 1 EX 0"),
                "ERR wrong number of arguments for 'msetnx' command", Combinations.of("MSETNX a 1 b"),
                "ERR wrong number of arguments for 'delex' command", Combinations.of("DELEX a IFEQ", "DELEX a IFEQ 1 2"))
                .forEach((error, lines) -> lines.lines()
                        .forEach(line -> assertThat(database.execute(line)).as(line).isEqualTo(Outcome.error(error))));
    }

    /// ACL checks these flags: SET needs read access to its key only if it reveals or compares the old value.
    @Example
    void theKeyFlagsOfSetAndDelexDependOnTheOptions() {
        assertThat(Stream.of("SET get get", "SET k v NX get", "SET k v IFNE x", "DELEX k", "DELEX k IFEQ x").map(line -> {
            Request request = Request.of(line.split(" "));
            return String.join(" ", database.commands().find(request).orElseThrow().keys().getFirst().flagsIn()
                    .apply(request));
        })).containsExactly("OW update", "RW access update", "RW update", "RM delete", "RW delete");
    }
}
