package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.seed.Seed;

class ConfirmationTest {

    private static final int SAMPLES = 200_000;

    private final RandomGenerator random = Seed.random();

    @Test
    void aTestThatAlwaysDetectsTheBugIsConfirmed() {
        assertThat(shareOfCatches(1, 0)).isEqualTo(1);
    }

    @Test
    void aTestThatMissesOneRunInTwentyIsRarelyRefusedOnceItHasCaughtTheBug() {
        assertThat(shareOfCatches(0.95, 0) / 0.95).isGreaterThan(0.98);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.1, 0.3, 0.5, 0.6, 0.7, 0.8, 0.9, 0.99, 1})
    void aCoinIsConfirmedInFewerThanOneOfAThousandAttempts(double bias) {
        assertThat(shareOfCatches(bias, bias)).isLessThan(0.001);
    }

    /// Each pattern repeats. `F` is a run that fails, and the first run is on the bug.
    @ParameterizedTest
    @ValueSource(strings = {"FP", "FFP", "FFFP", "FFPP", "FPFFP", "FFFFFFFFPPPP"})
    void aTestThatCountsItsRunsIsRarelyConfirmed(String pattern) {
        assertThat(IntStream.range(0, SAMPLES).filter(_ -> {
            AtomicInteger runs = new AtomicInteger();
            BooleanSupplier fails = () -> pattern.charAt(runs.getAndIncrement() % pattern.length()) == 'F';
            return catches(fails, fails);
        }).count()).isLessThan(SAMPLES / 100);
    }

    /// The arguments are the probabilities that a run fails.
    private double shareOfCatches(double onBug, double onReference) {
        return IntStream.range(0, SAMPLES)
                .filter(_ -> catches(() -> random.nextDouble() < onBug, () -> random.nextDouble() < onReference))
                .count() / (double) SAMPLES;
    }

    private boolean catches(BooleanSupplier failsOnBug, BooleanSupplier failsOnReference) {
        AtomicBoolean hasFailedOnReference = new AtomicBoolean();
        Confirmation confirmation = new Confirmation(failsOnBug,
                () -> hasFailedOnReference.compareAndSet(false, failsOnReference.getAsBoolean()), random);
        return failsOnBug.getAsBoolean() && confirmation.succeeds(Confirmation.FIRST_ROUNDS) && !hasFailedOnReference.get();
    }
}
