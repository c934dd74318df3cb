package readis.storage.hyperloglog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.storage.TestDatabase;

/// PFCOUNT stores its estimate in the header, in eight bytes. Counts above 255 need more than the first.
class CachedCountProperties {

    @Property(tries = 20)
    @Law("STO-65")
    void aCachedCountEqualsTheComputedOne(@ForAll @IntRange(min = 1, max = 2000) int elements) {
        TestDatabase database = new TestDatabase()
                .given(IntStream.range(0, elements).mapToObj(i -> " e" + i).collect(Collectors.joining("", "PFADD h", "")));
        Reply computed = database.run("PFCOUNT h");

        assertThat(database.run("PFCOUNT h")).isEqualTo(computed);
    }
}
