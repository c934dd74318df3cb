package readis.server.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Shortens a failing sequence by delta debugging: it removes ever smaller chunks for as long as the rest still fails.
final class Shrinker {

    private Shrinker() {
    }

    /// Returns the failure of a subsequence from which no single element and no adjacent pair can be removed.
    ///
    /// @param sequenceOf the elements that led to a failure
    /// @param attempt runs a sequence, and returns its failure, if any
    static <T, F> F shrink(F failure, Function<F, List<T>> sequenceOf, Function<List<T>, Optional<F>> attempt) {
        int length = sequenceOf.apply(failure).size();
        F shortest = failure;
        for (int chunk = Integer.highestOneBit(length); chunk > 0; chunk /= 2) {
            shortest = removeChunks(shortest, chunk, sequenceOf, attempt);
        }
        return sequenceOf.apply(shortest).size() < length ? shrink(shortest, sequenceOf, attempt) : shortest;
    }

    private static <T, F> F removeChunks(F failure, int chunk, Function<F, List<T>> sequenceOf,
            Function<List<T>, Optional<F>> attempt) {
        F shortest = failure;
        int from = 0;
        while (from + chunk <= sequenceOf.apply(shortest).size()) {
            List<T> candidate = new ArrayList<>(sequenceOf.apply(shortest));
            candidate.subList(from, from + chunk).clear();
            Optional<F> shorter = attempt.apply(candidate);
            if (shorter.isPresent()) {
                shortest = shorter.get();
            } else {
                from += Math.max(1, chunk / 2);
            }
        }
        return shortest;
    }
}
