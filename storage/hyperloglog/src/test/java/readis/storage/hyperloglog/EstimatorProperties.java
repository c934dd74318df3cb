package readis.storage.hyperloglog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/// The estimator over its whole range. Adding elements cannot reach the upper part, where registers saturate, so the
/// histograms are computed from the distribution of a register.
class EstimatorProperties {

    /// Cardinalities from 2^16 to just under 2^63, in steps of a quarter of a bit.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    void theExpectedHistogramOfACardinalityGivesThatCardinality(@ForAll @IntRange(min = 64, max = 251) int quarterBits) {
        double cardinality = Math.pow(2, quarterBits / 4.0);

        assertThat((double) Estimator.estimate(expectedHistogram(cardinality)))
                .isCloseTo(cardinality, withinPercentage(0.05));
    }

    /// With n elements in m registers, a register is at most k with probability exp(-n / (m 2^k)).
    private static int[] expectedHistogram(double cardinality) {
        int[] histogram = new int[HyperLogLog.HIGHEST_RANK + 1];
        int counted = 0;
        for (int rank = 0; rank < HyperLogLog.HIGHEST_RANK; rank++) {
            double share = Math.exp(-cardinality / HyperLogLog.REGISTERS / Math.pow(2, rank));
            histogram[rank] = (int) Math.round(share * HyperLogLog.REGISTERS) - counted;
            counted += histogram[rank];
        }
        histogram[HyperLogLog.HIGHEST_RANK] = HyperLogLog.REGISTERS - counted;
        return histogram;
    }
}
