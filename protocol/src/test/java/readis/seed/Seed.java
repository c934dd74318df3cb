package readis.seed;

import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// The seed of a test run, set with `-Dseed=N`. It determines the inputs of properties and all other randomness in tests.
///
/// Each test begins a sequence of its own, derived from the seed and the test's name. So a test that failed in a run of
/// thousands gets the same numbers when it runs alone with the same seed.
///
/// Without the system property, as in an IDE, each run is random.
public final class Seed {

    static final String PROPERTY = "readis.seed";

    private static SplittableRandom sequence = given().map(SplittableRandom::new).orElseGet(SplittableRandom::new);

    private Seed() {
    }

    /// Returns a new generator for a test or the code under test.
    public static synchronized RandomGenerator random() {
        return sequence.split();
    }

    /// Begins the sequence of the test called `name`. Changes nothing when no seed is given.
    static synchronized void begin(String name) {
        given().ifPresent(seed -> sequence = new SplittableRandom(seed ^ (long) name.hashCode() << Integer.SIZE));
    }

    /// The seed of this run, if it has one.
    static Optional<Long> given() {
        String text = System.getProperty(PROPERTY, "");
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(Long.valueOf(text));
        } catch (NumberFormatException notANumber) {
            throw new IllegalArgumentException("-Dseed takes a whole number, not '" + text + "'", notANumber);
        }
    }
}
