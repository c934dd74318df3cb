package readis.tutorial;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.protocol.Bytes;
import readis.protocol.Integers;
import readis.storage.Dict;
import readis.storage.SipHash;

/// The worked example of docs/15-property-based-testing.md. It uses no test helpers, so that it can be read on its own.
class TutorialProperties {

    enum Operation { PUT, REMOVE, FIND }

    record Step(Operation operation, Bytes key, int value) {

        @Override
        public String toString() {
            return operation + " " + key + (operation == Operation.PUT ? " " + value : "");
        }
    }

    @Property
    void parsingUndoesFormatting(@ForAll long number) {
        assertThat(Integers.parse(Bytes.of(number))).hasValue(number);
    }

    @Provide
    Arbitrary<List<Step>> scenarios() {
        Arbitrary<Operation> operations = Arbitraries.of(Operation.class);
        Arbitrary<Bytes> keys = Arbitraries.integers().between(0, 11).map(number -> Bytes.of("k" + number));
        Arbitrary<Integer> values = Arbitraries.of(0, 1);
        return Combinators.combine(operations, keys, values).as(Step::new).list().ofMaxSize(100);
    }

    @Property
    @StatisticsReport(onFailureOnly = true)
    void dictBehavesLikeAMap(@ForAll("scenarios") List<Step> steps) {
        Dict<Integer> dict = new Dict<>(new SipHash(1, 2));
        Map<Bytes, Integer> model = new HashMap<>();
        boolean metRehash = false;
        for (Step step : steps) {
            metRehash |= dict.isRehashing();
            compare(step, dict, model);
        }
        Statistics.label("a step ran during a rehash").collect(metRehash)
                .coverage(tries -> tries.check(true).percentage(percent -> percent >= 20));
    }

    private static void compare(Step step, Dict<Integer> dict, Map<Bytes, Integer> model) {
        Bytes key = step.key();
        switch (step.operation()) {
            case PUT -> assertThat(dict.put(key, step.value())).isEqualTo(model.put(key, step.value()) == null);
            case REMOVE -> assertThat(dict.remove(key)).isEqualTo(Optional.ofNullable(model.remove(key)));
            case FIND -> assertThat(dict.find(key)).isEqualTo(Optional.ofNullable(model.get(key)));
        }
        assertThat(dict.size()).isEqualTo(model.size());
    }
}
