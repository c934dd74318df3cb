package readis.storage;

import static readis.storage.StepArbitraries.asks;
import static readis.storage.StepArbitraries.keys;

import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Tuple;

/// Random lines of conversations: the commands on lists.
public final class ListSteps {

    private ListSteps() {
    }

    /// All commands on lists, rightly used.
    public static Arbitrary<Step> steps() {
        return Arbitraries.frequencyOf(Tuple.of(5, pushes()), Tuple.of(4, pops()), Tuple.of(3, moves()),
                Tuple.of(4, alterations()), Tuple.of(4, looks()));
    }

    /// Elements that come.
    public static Arbitrary<Step> pushes() {
        Arbitrary<String> elements = values().list().ofMinSize(1).ofMaxSize(3).map(list -> String.join(" ", list));
        Arbitrary<String> single = Combinators.combine(Arbitraries.of("LPUSH", "RPUSH", "RPUSH", "LPUSHX", "RPUSHX"), keys(),
                elements).as("%s %s %s"::formatted);
        Arbitrary<String> multiple = Combinators.combine(keys().list().ofMinSize(1).ofMaxSize(3), elements)
                .as((keys, pushed) -> "LMPUSH %s %s %s".formatted(keys.size(), String.join(" ", keys), pushed));
        return Arbitraries.frequencyOf(Tuple.of(5, single), Tuple.of(1, multiple)).map(Step::of);
    }

    private static Arbitrary<String> values() {
        return Latin1Words.withBoundaries(StepArbitraries.values());
    }

    private static Arbitrary<Step> pops() {
        Arbitrary<String> names = Arbitraries.of("LPOP", "RPOP");
        Arbitrary<String> counts = Arbitraries.of("", " 0", " 1", " 2", " 9");
        Arbitrary<String> multiple = Combinators.combine(keys(), keys(), Arbitraries.of("LEFT", "RIGHT"),
                Arbitraries.of("", " COUNT 2", " COUNT 9")).as("2 %s %s %s%s"::formatted);
        return Arbitraries.oneOf(
                Combinators.combine(names, keys(), counts).as("%s %s%s"::formatted).map(Step::of),
                asks("LMPOP %s", multiple), asks("BLMPOP 0 %s", multiple),
                Combinators.combine(names, keys(), keys()).as("B%s %s %s 0"::formatted).map(Step::of));
    }

    private static Arbitrary<Step> moves() {
        Arbitrary<String> ends = Arbitraries.of("LEFT LEFT", "LEFT RIGHT", "RIGHT LEFT", "RIGHT RIGHT");
        Arbitrary<String> targets = Arbitraries.of("a", "b", "c", "string");
        return Arbitraries.oneOf(
                Combinators.combine(keys(), targets, ends).as("LMOVE %s %s %s"::formatted).map(Step::of),
                Combinators.combine(keys(), targets, ends).as("BLMOVE %s %s %s 0"::formatted).map(Step::of),
                Combinators.combine(keys(), keys()).as("RPOPLPUSH %s %s"::formatted).map(Step::of),
                Combinators.combine(keys(), keys()).as("BRPOPLPUSH %s %s 0"::formatted).map(Step::of));
    }

    private static Arbitrary<Step> alterations() {
        return Arbitraries.oneOf(
                Combinators.combine(keys(), indices(), values()).as("LSET %s %s %s"::formatted).map(Step::of),
                Combinators.combine(keys(), Arbitraries.of("BEFORE", "AFTER"), values(), values())
                        .as("LINSERT %s %s %s %s"::formatted).map(Step::of),
                Combinators.combine(keys(), Arbitraries.of(0, 1, 2, -1, -2), values())
                        .as("LREM %s %s %s"::formatted).map(Step::of),
                ranges("LTRIM"));
    }

    private static Arbitrary<Step> looks() {
        Arbitrary<String> options = Arbitraries.of(Combinations.of("", "RANK 1", "RANK 2", "RANK -1", "RANK -2")
                .thenOneOf("", "COUNT 0", "COUNT 1", "COUNT 2").thenOneOf("", "MAXLEN 0", "MAXLEN 1", "MAXLEN 3").lines());
        return Arbitraries.oneOf(ranges("LRANGE"), asks("LLEN %s", keys()),
                Combinators.combine(keys(), indices()).as("LINDEX %s %s"::formatted).map(Step::of),
                Combinators.combine(keys(), values(), options).as("LPOS %s %s %s"::formatted).map(Step::of));
    }

    private static Arbitrary<Step> ranges(String name) {
        return Combinators.combine(Arbitraries.just(name), keys(), indices(), indices())
                .as("%s %s %s %s"::formatted).map(Step::of);
    }

    private static Arbitrary<Integer> indices() {
        return Arbitraries.integers().between(-5, 5);
    }
}
