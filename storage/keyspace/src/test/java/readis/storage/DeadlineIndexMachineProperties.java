package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.protocol.Bytes;

/// [DeadlineIndex] against a map that is sorted when somebody asks.
class DeadlineIndexMachineProperties {

    /// A name and its deadline; 0 removes the name.
    @Provide
    Arbitrary<List<Map.Entry<String, Long>>> changes() {
        return Combinators.combine(Arbitraries.of("a", "b", "c", "d"), Arbitraries.longs().between(0, 3)).as(Map::entry)
                .list().ofMaxSize(15);
    }

    @Property(tries = 200, edgeCases = EdgeCasesMode.NONE)
    @Law("STO-39")
    void findsByNameAndByTime(@ForAll("changes") List<Map.Entry<String, Long>> changes,
            @ForAll @IntRange(max = 4) int limit, @ForAll @IntRange(max = 4) int now) {
        DeadlineIndex index = new DeadlineIndex(new SipHash(1, 2));
        Map<Bytes, Long> model = new TreeMap<>();
        for (Map.Entry<String, Long> change : changes) {
            Bytes name = Bytes.of(change.getKey());
            if (change.getValue() == 0) {
                assertThat(index.remove(name)).as("whether %s had a deadline", name).isEqualTo(model.remove(name) != null);
            } else {
                index.set(name, change.getValue());
                model.put(name, change.getValue());
            }
            assertThat(index.of(name)).as("the deadline of %s", name).isEqualTo(model.getOrDefault(name, Value.NEVER));
        }
        List<Bytes> due = model.keySet().stream().filter(name -> model.get(name) < now)
                .sorted(Comparator.comparing(model::get)).limit(limit).toList();
        for (DeadlineIndex each : List.of(index, index.copy())) {
            assertThat(each.size()).as("the number of deadlines").isEqualTo(model.size());
            assertThat(each.earliest()).as("the earliest deadline")
                    .isEqualTo(model.values().stream().min(Long::compare).orElse(Value.NEVER));
            assertThat(each.first(limit, deadline -> deadline < now)).isEqualTo(due);
        }
    }
}
