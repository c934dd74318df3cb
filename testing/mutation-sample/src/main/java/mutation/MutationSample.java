package mutation;

import java.util.Collection;
import java.util.SplittableRandom;
import org.pitest.bytecode.analysis.ClassTree;
import org.pitest.mutationtest.build.InterceptorParameters;
import org.pitest.mutationtest.build.InterceptorType;
import org.pitest.mutationtest.build.MutationInterceptor;
import org.pitest.mutationtest.build.MutationInterceptorFactory;
import org.pitest.mutationtest.engine.Mutater;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.plugin.Feature;
import org.pitest.plugin.FeatureParameter;

/// A PIT plugin that keeps a seeded sample of the mutants: `+sample(percent[5] seed[1])`. PIT's own limit takes the same
/// number from every class, which overweights small classes.
///
/// Each mutant is drawn on its own, from the seed and its position, so editing one method does not change the sample
/// in the others.
public final class MutationSample implements MutationInterceptorFactory {

    private static final FeatureParameter PERCENT = FeatureParameter.named("percent")
            .withDescription("The probability of keeping each mutant, in percent");
    private static final FeatureParameter SEED = FeatureParameter.named("seed").withDescription("Selects the sample");

    @Override
    public Feature provides() {
        return Feature.named("sample").withDescription(description()).withParameter(PERCENT).withParameter(SEED);
    }

    @Override
    public String description() {
        return "Keeps a seeded sample of the mutants";
    }

    @Override
    public MutationInterceptor createInterceptor(InterceptorParameters parameters) {
        return new Filter(Double.parseDouble(parameters.getString(PERCENT).orElseThrow()),
                Long.parseLong(parameters.getString(SEED).orElseThrow()));
    }

    static boolean isDrawn(String position, double percent, long seed) {
        return new SplittableRandom(31 * seed + position.hashCode()).nextDouble(100) < percent;
    }

    private record Filter(double percent, long seed) implements MutationInterceptor {

        @Override
        public InterceptorType type() {
            return InterceptorType.FILTER;
        }

        @Override
        public Collection<MutationDetails> intercept(Collection<MutationDetails> mutants, Mutater mutater) {
            return mutants.stream().filter(mutant -> isDrawn(mutant.getId().toString(), percent, seed)).toList();
        }

        @Override
        public void begin(ClassTree type) {
            // The draw does not depend on the rest of the class.
        }

        @Override
        public void end() {
            // Nothing is kept between classes.
        }
    }
}
