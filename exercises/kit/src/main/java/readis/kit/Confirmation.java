package readis.kit;

import java.util.function.BooleanSupplier;

/// Tells a test that detects a bug from one that fails at random. In each round it must fail twice on the bug, and then
/// pass on the reference.
///
/// A test that ignores the program must fail often to do the first, and rarely to do the second. Failing runs are the
/// cheaper ones, because they end early.
///
/// @param failsOnTheBug runs the test on the bug
/// @param checkTheReference runs it on the reference, and throws if it fails
record Confirmation(BooleanSupplier failsOnTheBug, Runnable checkTheReference) {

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
        int failures = 1;
        int misses = 0;
        while (failures < rounds * FAILURES_PER_ROUND) {
            if (failsOnTheBug.getAsBoolean()) {
                failures++;
                check(failures % FAILURES_PER_ROUND == 0 ? 1 : 0);
            } else if (++misses > MOST_MISSES) {
                return false;
            } else {
                check(CHECKS_PER_MISS);
            }
        }
        return true;
    }

    private void check(int times) {
        for (int i = 0; i < times; i++) {
            checkTheReference.run();
        }
    }
}
