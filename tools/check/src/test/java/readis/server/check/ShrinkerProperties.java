package readis.server.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;

class ShrinkerProperties {

    /// Not monotonic: removing one element can make another one removable.
    private static boolean fails(List<Integer> sequence) {
        return sequence.contains(0) && sequence.hashCode() % 3 != 0;
    }

    @Property
    void theResultStillFailsAndIsLocallyMinimal(@ForAll @Size(max = 30) List<@IntRange(max = 3) Integer> sequence) {
        Assume.that(fails(sequence));
        List<Integer> shrunk = Shrinker.shrink(sequence, failing -> failing,
                shorter -> Optional.of(shorter).filter(ShrinkerProperties::fails));
        assertThat(fails(shrunk)).isTrue();
        assertThat(sequence).containsSubsequence(shrunk);
        for (int from = 0; from < shrunk.size(); from++) {
            for (int to = from + 1; to <= Math.min(from + 2, shrunk.size()); to++) {
                List<Integer> shorter = new ArrayList<>(shrunk);
                shorter.subList(from, to).clear();
                assertThat(fails(shorter)).isFalse();
            }
        }
    }

    @Test
    @Tag("ci")
    void aSinglePassIsCaught() {
        PlantedBug.in(Shrinker.class).replace("? shrink(shortest, sequenceOf, attempt)", "? shortest")
                .assertCaughtBy(ShrinkerProperties.class, "theResultStillFailsAndIsLocallyMinimal");
    }
}
