package readis.storage.scenarios;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.ShrinkingDistance;
import net.jqwik.api.statistics.Statistics;
import readis.storage.Combinations;

/// Turns random lists of lines into inputs of a property. They start long, and shrink by losing lines and shortening ranges.
public final class Scenarios {

    private static final Pattern RANGE = Pattern.compile("\\{1\\.\\.(\\d+)}");

    private Scenarios() {
    }

    private record Lines(List<String> value) implements Shrinkable<List<String>> {

        @Override
        public Stream<Shrinkable<List<String>>> shrink() {
            List<List<String>> smaller = new ArrayList<>();
            for (int i = value.size() - 1; i >= 0; i--) {
                List<String> withoutLine = new ArrayList<>(value);
                withoutLine.remove(i);
                smaller.add(withoutLine);
                if (repetitions(value.get(i)) > 1) {
                    List<String> withHalfRange = new ArrayList<>(value);
                    withHalfRange.set(i, halved(value.get(i)));
                    smaller.add(withHalfRange);
                }
            }
            return smaller.stream().map(Lines::new);
        }

        @Override
        public ShrinkingDistance distance() {
            return ShrinkingDistance.of(value.size(), value.stream().mapToLong(Scenarios::repetitions).sum());
        }
    }

    public static Arbitrary<List<String>> drawnBy(Function<Random, List<String>> draw) {
        return Arbitraries.fromGenerator(random -> new Lines(draw.apply(random)));
    }

    /// Scenarios with one line from each group of `opening`, and then `length` lines from random groups of `steps`.
    public static Arbitrary<List<String>> of(List<Combinations> opening, int length, List<Combinations> steps) {
        return drawnBy(random -> Stream.concat(opening.stream(), Stream.generate(() -> pick(steps, random)).limit(length))
                .map(group -> pick(group.lines(), random)).toList());
    }

    /// One line for each number of the range in `line`, or the line itself if it has no range.
    public static List<String> expanded(String line) {
        if (!line.contains("{")) {
            return List.of(line);
        }
        Matcher range = RANGE.matcher(line);
        return IntStream.rangeClosed(1, repetitions(line)).mapToObj(i -> range.replaceAll(String.valueOf(i))).toList();
    }

    /// Fails the running property unless `ingredient` occurs in at least `percent` of these calls.
    public static void cover(String ingredient, boolean occurs, int percent) {
        Statistics.label(ingredient).collect(occurs)
                .coverage(coverage -> coverage.check(true).percentage(share -> share >= percent));
    }

    static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static int repetitions(String line) {
        Matcher range = RANGE.matcher(line);
        return range.find() ? Integer.parseInt(range.group(1)) : 1;
    }

    private static String halved(String line) {
        int half = repetitions(line) / 2;
        return RANGE.matcher(line).replaceAll(half == 1 ? "1" : "{1.." + half + "}");
    }
}
