package readis.storage.strings;

import static readis.storage.KeyModel.require;
import static readis.storage.TestDatabase.START;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.storage.Combinations;
import readis.storage.KeyModel;
import readis.storage.TestDatabase;

/// SET and GETEX with every combination of options, on every state of the key. The domain is small enough to enumerate,
/// so nothing is left to chance. The models follow `t_string.c`.
class SetOptionsProperties {

    private static final String SYNTAX = "ERR syntax error";
    private static final List<String> UNITS = List.of("EX", "PX", "EXAT", "PXAT");
    private static final List<String> COMPARISONS = List.of("IFEQ", "IFNE", "IFDEQ", "IFDNE");
    /// Each side of zero, of the current time, and of every overflow.
    private static final List<?> AMOUNTS = List.of(Long.MIN_VALUE, -1, 0, 1, START / 1000, START / 1000 + 1, START - 1,
            START,
            START + 1, (Long.MAX_VALUE - START) / 1000, (Long.MAX_VALUE - START) / 1000 + 1, Long.MAX_VALUE / 1000,
            Long.MAX_VALUE / 1000 + 1, Long.MAX_VALUE - START, Long.MAX_VALUE - START + 1, Long.MAX_VALUE,
            "9223372036854775808", "1.5", "01", "x");

    private final TestDatabase database = new TestDatabase();
    private final String digestOfOld = database.given("SET k old").text("DIGEST k");

    private void check(Combinations lines, BiFunction<KeyModel, List<String>, Reply> model) {
        KeyModel.assertOnEveryState(database, List.of("old"), lines, model);
    }

    /// A lone EX takes the next word as its amount, or lacks one.
    @Example
    @Law("STO-18")
    void setWithUpToThreeOptionsInAnyOrder() {
        check(Combinations.of("SET k new").thenSequencesOf(3, "NX", "XX", "get", "KEEPTTL", "EX 1", "px 5", "PX 7",
                "EXAT 1800000000", "PXAT 1800000000001", "EX", "PERSIST"), this::set);
    }

    @Example
    @Law("STO-18")
    void setWithBoundaryTimes() {
        check(Combinations.of("SET k new").thenOneOf("", "NX", "XX").thenAnyOf("GET").thenOneOf(UNITS).thenOneOf(AMOUNTS),
                this::set);
    }

    @Example
    @Law("STO-18")
    void setWithComparisons() {
        check(Combinations.of("SET k new").thenSequencesOf(2, "NX", "XX", "IFEQ old", "IFEQ x", "IFNE old", "ifne x", "IFEQ",
                "IFDEQ " + digestOfOld.toUpperCase(Locale.ROOT), "IFDEQ 0000000000000000", "IFDNE " + digestOfOld,
                "IFDNE 0000000000000000", "IFDNE 0").thenAnyOf("GET").thenOneOf("", "KEEPTTL", "PX 5"), this::set);
    }

    @Example
    @Law("STO-18")
    void setexAndPsetexWithBoundaryTimes() {
        check(Combinations.of("SETEX k", "psetex k").thenOneOf(AMOUNTS).thenOneOf("new"), (key, words) -> {
            String command = words.getFirst().toLowerCase(Locale.ROOT);
            long time = expiryTime(command.equals("setex") ? "EX" : "PX", words.get(2), command);
            key.store("new");
            key.expireAt(Optional.of(time));
            key.changed("SET k new PXAT " + time, "$ set", "g expire");
            return Reply.OK;
        });
    }

    @Example
    @Law("STO-18")
    void getexWithUpToThreeOptionsAndBoundaryTimes() {
        check(Combinations.of("GETEX k")
                .thenSequencesOf(3, "persist", "EX 1", "px 5", "PX 7", "EXAT 1", "PXAT 1800000000001",
                "EX", "KEEPTTL"), SetOptionsProperties::getex);
        check(Combinations.of("GETEX k").thenOneOf(UNITS).thenOneOf(AMOUNTS), SetOptionsProperties::getex);
    }

    private Reply set(KeyModel key, List<String> words) {
        Map<String, String> options = options(words.subList(3, words.size()), List.of("NX", "XX", "GET", "KEEPTTL"),
                Stream.concat(UNITS.stream(), COMPARISONS.stream()).toList());
        Optional<Long> time = oneOf(UNITS, options).map(unit -> expiryTime(unit, options.get(unit), "set"));
        Optional<String> comparison = oneOf(COMPARISONS, options);
        boolean get = options.containsKey("GET");
        Optional<String> old = get ? StringCommandsProperties.string(key, key.read()) : key.lookUp();
        Reply oldReply = old.filter(_ -> get).<Reply>map(Reply::bulk).orElse(Reply.NULL);
        if (options.containsKey(old.isPresent() ? "NX" : "XX")
                || comparison.isPresent() && !holds(comparison.get(), options.get(comparison.get()), key)) {
            return oldReply;
        }
        key.store("new");
        key.expireAt(options.containsKey("KEEPTTL") ? key.expiresAt() : time);
        String effect = String.join(" ", words);
        if (time.isPresent()) {
            boolean asSent = options.containsKey("PXAT") && comparison.isEmpty();
            key.changed(asSent ? effect : "SET k new PXAT " + time.get(), "$ set", "g expire");
        } else if (comparison.isPresent()) {
            key.changed(options.containsKey("KEEPTTL") ? "SET k new KEEPTTL" : "SET k new", "$ set");
        } else {
            key.changed(effect.replaceAll("(?i) GET", ""), "$ set");
        }
        return get ? oldReply : Reply.OK;
    }

    private boolean holds(String comparison, String operand, KeyModel key) {
        boolean exists = StringCommandsProperties.string(key, key.lookUp()).isPresent();
        boolean byDigest = comparison.startsWith("IFD");
        require(!exists || !byDigest || operand.length() == 16, "ERR must be exactly 16 hexadecimal characters");
        boolean isEqual = exists && (byDigest ? operand.equalsIgnoreCase(digestOfOld) : operand.equals("old"));
        return isEqual == comparison.endsWith("EQ");
    }

    private static Reply getex(KeyModel key, List<String> words) {
        Map<String, String> options = options(words.subList(2, words.size()), List.of("PERSIST"), UNITS);
        Optional<String> value = StringCommandsProperties.string(key, key.read());
        if (value.isEmpty()) {
            return Reply.NULL;
        }
        Optional<Long> time = oneOf(UNITS, options).map(unit -> expiryTime(unit, options.get(unit), "getex"));
        if (time.isPresent() && time.get() <= key.now()) {
            key.delete();
        } else if (time.isPresent()) {
            key.expireAt(time);
            key.changed("PEXPIREAT k " + time.get(), "g expire");
        } else if (options.containsKey("PERSIST") && key.expiresAt().isPresent()) {
            key.expireAt(Optional.empty());
            key.changed("PERSIST k", "g persist");
        }
        return Reply.bulk(value.get());
    }

    /// An option may be repeated, and its last argument counts. Two different options of one group contradict each other.
    private static Map<String, String> options(List<String> words, List<String> flags, List<String> withArgument) {
        Map<String, String> options = new HashMap<>();
        for (Iterator<String> rest = words.iterator(); rest.hasNext();) {
            String option = rest.next().toUpperCase(Locale.ROOT);
            require(flags.contains(option) || withArgument.contains(option) && rest.hasNext(), SYNTAX);
            require(!COMPARISONS.contains(option) || oneOf(List.of("NX", "XX"), options).isEmpty(), SYNTAX);
            options.put(option, flags.contains(option) ? "" : rest.next());
        }
        for (List<String> group : List.of(List.of("NX", "XX"), COMPARISONS,
                List.of("KEEPTTL", "PERSIST", "EX", "PX", "EXAT", "PXAT"))) {
            require(group.stream().filter(options::containsKey).count() <= 1, SYNTAX);
        }
        return options;
    }

    private static Optional<String> oneOf(List<String> group, Map<String, String> options) {
        return group.stream().filter(options::containsKey).findFirst();
    }

    private static long expiryTime(String unit, String word, String command) {
        BigInteger amount = KeyModel.integer(word);
        BigInteger time = amount.multiply(BigInteger.valueOf(unit.startsWith("E") ? 1000 : 1))
                .add(BigInteger.valueOf(unit.endsWith("AT") ? 0 : START));
        require(amount.signum() > 0 && time.bitLength() < 64, "ERR invalid expire time in '" + command + "' command");
        return time.longValue();
    }
}
