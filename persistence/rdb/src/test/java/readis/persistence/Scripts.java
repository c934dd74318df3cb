package readis.persistence;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.ShrinkingDistance;

/// Random lists of steps that shrink by dropping any step, however the list was put together.
public final class Scripts {

    private Scripts() {
    }

    public static <T> Arbitrary<List<T>> of(Function<Random, List<T>> generator) {
        return Arbitraries.fromGenerator(random -> new Script<>(generator.apply(random)));
    }

    /// For lists with a fixed beginning or a minimum size, which jqwik would keep.
    public static <T> Arbitrary<List<T>> shrinkable(Arbitrary<List<T>> lists) {
        return Arbitraries.fromGeneratorWithSize(size -> lists.generator(size)
                .mapShrinkable(list -> new Script<>(list.value())));
    }

    private record Script<T>(List<T> value) implements Shrinkable<List<T>> {

        /// Drops halves first, then quarters, and finally single steps.
        @Override
        public Stream<Shrinkable<List<T>>> shrink() {
            return Stream.iterate(Math.ceilDiv(value.size(), 2), count -> count > 0, count -> count / 2).flatMap(count ->
                    Stream.iterate(0, from -> from < value.size(), from -> from + count).map(from -> without(from, count)));
        }

        private Shrinkable<List<T>> without(int from, int count) {
            List<T> rest = new ArrayList<>(value);
            rest.subList(from, Math.min(from + count, rest.size())).clear();
            return new Script<>(rest);
        }

        @Override
        public ShrinkingDistance distance() {
            return ShrinkingDistance.of(value.size());
        }
    }
}
