package readis.kit;

import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/// Tells a test that detects a bug from one that fails at random. For each round it must fail twice on the bug, and pass
/// once on the reference.
///
/// A test that ignores the program must fail often to do the first, and rarely to do the second. Failing runs are the
/// cheaper ones, because they end early. The runs are shuffled, or a test could count them and pass in every third.
///
/// @param failsOnTheBug runs the test on the bug
/// @param checkTheReference runs it on the reference, and throws if it fails
/// @param order shuffles the runs
record Confirmation(BooleanSupplier failsOnTheBug, Runnable checkTheReference, RandomGenerator order) {

    /// For the first catch of a test class. A coin of any bias passes with a probability below 0.1%.
    static final int FIRST_ROUNDS = 4;
    /// For a class that has shown by an earlier catch that its result depends on the program.
    static final int LATER_ROUNDS = 1;

    private static final int FAILURES_PER_ROUND = 2;
    /// A right test may miss now and then, if it depends on timing or has randomness of its own.
    private static final int MOST_MISSES = 2;
    private static final int CHECKS_PER_MISS = 2;

    /// Whether a failure on the bug, which the caller has just seen, repeats.
    boolean succeeds(int rounds) {
        int failuresLeft = rounds * FAILURES_PER_ROUND - 1;
        int checksLeft = rounds;
        int misses = 0;
        while (failuresLeft + checksLeft > 0) {
            if (order.nextInt(failuresLeft + checksLeft) < checksLeft) {
                checkTheReference.run();
                checksLeft--;
            } else if (failsOnTheBug.getAsBoolean()) {
                failuresLeft--;
            } else if (++misses > MOST_MISSES) {
                return false;
            } else {
                checksLeft += CHECKS_PER_MISS;
            }
        }
        return true;
    }
}
