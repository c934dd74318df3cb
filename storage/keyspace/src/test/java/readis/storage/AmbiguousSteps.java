package readis.storage;

import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/// Writes whose request alone does not determine the result: ties, sums of inexact numbers, lexicographic ranges over
/// different scores, sampling and size limits. They read `a` and `b`, which have enough members to show a difference.
public final class AmbiguousSteps {

    private static final Arbitrary<String> SOURCE = Arbitraries.of("a", "b");
    private static final Arbitrary<String> TARGET = Arbitraries.of("c", "c", "a");
    private static final Arbitrary<String> MEMBER = Arbitraries.integers().between(0, 30).map(String::valueOf);

    private AmbiguousSteps() {
    }

    /// Fills `a` and `b`, then runs a few such writes on them.
    public static Arbitrary<List<Step>> scenarios() {
        Arbitrary<String> scored = words(Arbitraries.of("0.1", "0.2", "0.3", "1e16"), MEMBER);
        Arbitrary<String> placed = words(Arbitraries.of("15 37", "15 37", "15.1 37", "13.361389 38.115556"), MEMBER);
        return Arbitraries.oneOf(
                filled("SADD", Arbitraries.oneOf(MEMBER, MEMBER.map(number -> "m" + number)), sorts()),
                filled("SADD", MEMBER, Arbitraries.oneOf(sorts(), setWrites())),
                filled("RPUSH", MEMBER, sorts()),
                filled("ZADD", scored, Arbitraries.oneOf(sorts(), sortedSetWrites(), sortedSetWrites())),
                filled("GEOADD", placed, searches()),
                filled("PFADD", MEMBER, Arbitraries.oneOf(words("PFADD", TARGET, MEMBER), words("PFMERGE", TARGET, SOURCE),
                        words("PFCOUNT", SOURCE), words("APPEND", SOURCE, "x"))));
    }

    private static Arbitrary<List<Step>> filled(String command, Arbitrary<String> element, Arbitrary<String> writes) {
        Arbitrary<String> elements = element.list().ofMinSize(8).ofMaxSize(24).map(list -> String.join(" ", list));
        return Combinators.combine(words(command, "a", elements), words(command, "b", elements),
                writes.list().ofMinSize(1).ofMaxSize(4))
                .as((first, second, rest) -> Stream.concat(Stream.of(first, second), rest.stream()).map(Step::of).toList());
    }

    /// No weight exists, so all elements are tied.
    private static Arbitrary<String> sorts() {
        return words("SORT", SOURCE, Arbitraries.of("BY w_* ALPHA", "BY w_* ALPHA DESC", "BY w_*", "BY nosort", "ALPHA"),
                Arbitraries.of("LIMIT 0 5", "LIMIT 1 -1", "GET # GET w_*"), "STORE", TARGET);
    }

    private static Arbitrary<String> setWrites() {
        return Arbitraries.oneOf(words("SPOP", SOURCE, Arbitraries.of("1", "7")),
                words(Arbitraries.of("SUNIONSTORE", "SINTERSTORE", "SDIFFSTORE"), TARGET, "a b"),
                words("ZUNIONSTORE c 3 a b a WEIGHTS 0.1 0.2 0.3"));
    }

    private static Arbitrary<String> sortedSetWrites() {
        Arbitrary<String> range = Arbitraries.of("[1 [2", "(15 +", "- (3", "[2 [5");
        return Arbitraries.oneOf(words("ZREMRANGEBYLEX", SOURCE, range),
                words("ZRANGESTORE", TARGET, SOURCE, range, Arbitraries.of("BYLEX", "BYLEX LIMIT 1 2")),
                words("ZRANGESTORE", TARGET, SOURCE, "[5 [2 BYLEX REV"),
                words(Arbitraries.of("ZUNIONSTORE", "ZINTERSTORE"), TARGET, "3 a b a WEIGHTS 0.1 1 3"));
    }

    private static Arbitrary<String> searches() {
        Arbitrary<String> count = Arbitraries.of("ASC", "COUNT 3", "DESC COUNT 3", "COUNT 3 ANY");
        Arbitrary<String> radius = Arbitraries.of("1 km", "300 km", "0 m");
        return Arbitraries.oneOf(words("GEOSEARCHSTORE", TARGET, SOURCE, "FROMLONLAT 15 37 BYRADIUS", radius, count),
                words("GEORADIUS", SOURCE, "15 37", radius, count, Arbitraries.of("STORE", "STOREDIST"), TARGET));
    }

    /// @param parts fixed words, and arbitraries of words
    private static Arbitrary<String> words(Object... parts) {
        List<Arbitrary<String>> choices = Stream.of(parts).map(part -> part instanceof Arbitrary<?> choice
                ? choice.map(String::valueOf) : Arbitraries.just(part.toString())).toList();
        return Combinators.combine(choices).as(chosen -> String.join(" ", chosen));
    }
}
