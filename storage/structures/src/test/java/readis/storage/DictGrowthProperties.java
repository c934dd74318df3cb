package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.protocol.Bytes;

/// Lookups in a dict of every size through its first rehashes.
class DictGrowthProperties {

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("STO-1")
    void everyInsertedKeyIsFound(@ForAll @IntRange(min = 1, max = 70) int keys) {
        Dict<Integer> dict = new Dict<>(SameHash.HASHING);
        for (int number = 1; number <= keys; number++) {
            dict.put(Bytes.of("k" + number), number);
        }
        for (int number = keys; number >= 1; number--) {
            String state = dict.isRehashing() ? "a rehash is in progress" : "no rehash is in progress";
            assertThat(dict.find(Bytes.of("k" + number))).as("find k%s after inserting k1 to k%s; %s", number, keys, state)
                    .isEqualTo(Optional.of(number));
        }
    }
}
