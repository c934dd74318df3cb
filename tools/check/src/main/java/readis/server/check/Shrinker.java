package readis.server.check;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Shortens a failing sequence by delta debugging: it removes ever smaller chunks for as long as the rest still fails.
final class Shrinker {

    private Shrinker() {
    }

    /// Returns a failing subsequence from which no single element and no adjacent pair can be removed.
    static <T> List<T> shrink(List<T> failing, Predicate<List<T>> fails) {
        List<T> shortest = failing;
        for (int chunk = Integer.highestOneBit(failing.size()); chunk > 0; chunk /= 2) {
            shortest = removeChunks(shortest, chunk, fails);
        }
        return shortest.size() < failing.size() ? shrink(shortest, fails) : shortest;
    }

    private static <T> List<T> removeChunks(List<T> failing, int chunk, Predicate<List<T>> fails) {
        List<T> shortest = failing;
        int from = 0;
        while (from + chunk <= shortest.size()) {
            List<T> candidate = new ArrayList<>(shortest);
            candidate.subList(from, from + chunk).clear();
            if (fails.test(candidate)) {
                shortest = candidate;
            } else {
                from += Math.max(1, chunk / 2);
            }
        }
        return shortest;
    }
}
