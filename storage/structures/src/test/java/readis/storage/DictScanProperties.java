package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.protocol.Bytes;

/// A walk with SCAN's cursor through a dict that does not stand still.
class DictScanProperties {

    /// Visits a bucket and gives the next cursor: [Dict#scan].
    @FunctionalInterface
    private interface Scan {
        long scan(Dict<Integer> dict, long cursor, BiConsumer<Bytes, Integer> visitor);
    }

    /// A walk: how many keys stay throughout, and between the calls how many others there shall be.
    ///
    /// @param residents how many keys are there from the first call to the last
    /// @param visitors how many more there shall be before each call, the first included
    private record Walk(int residents, List<Integer> visitors) {
        @Override
        public String toString() {
            return "%s keys stay; before each call of scan, the number of other keys becomes the next of %s"
                    .formatted(residents, visitors);
        }
    }

    @Property(tries = 500)
    @Law("STO-3")
    @StatisticsReport(onFailureOnly = true)
    void everyKeyThatStaysIsSeenOnce(@ForAll("walks") Walk walk) {
        boolean resized = seesEveryResident(walk, Dict::scan);
        Statistics.label("resized under way").collect(resized);
        Statistics.label("resized under way").coverage(way -> way.check(true).percentage(share -> share >= 10));
    }

    /// Says whether the tables changed their size during the walk.
    static boolean seesEveryResident(Walk walk, Scan scan) {
        Dict<Integer> dict = new Dict<>(new SipHash(1, 2));
        Set<Bytes> residents = fill(dict, "resident", 0, walk.residents());
        List<Bytes> seen = new ArrayList<>();
        Iterator<Integer> visitors = walk.visitors().iterator();
        int present = receive(dict, 0, visitors);
        int buckets = dict.buckets();
        boolean resized = false;
        long cursor = 0;
        int calls = 0;
        do {
            cursor = scan.scan(dict, cursor, (key, _) -> seen.add(key));
            present = receive(dict, present, visitors);
            resized |= dict.buckets() != buckets;
            assertThat(++calls).as("calls").isLessThan(10_000);
        } while (cursor != 0);
        assertThat(residents.stream().filter(key -> !seen.contains(key))).as("the keys that the scan missed").isEmpty();
        Set<Bytes> distinct = new HashSet<>();
        assertThat(seen.stream().filter(key -> !distinct.add(key))).as("the keys that the scan returned twice").isEmpty();
        return resized;
    }

    /// Lets visitors come and go until there are as many as the next number says.
    private static int receive(Dict<Integer> dict, int present, Iterator<Integer> numbers) {
        if (!numbers.hasNext()) {
            return present;
        }
        int wanted = numbers.next();
        fill(dict, "visitor", present, wanted);
        for (int i = present; i > wanted; i--) {
            dict.remove(Bytes.of("visitor" + (i - 1)));
        }
        return wanted;
    }

    private static Set<Bytes> fill(Dict<Integer> dict, String name, int from, int to) {
        Set<Bytes> keys = new HashSet<>();
        for (int i = from; i < to; i++) {
            Bytes key = Bytes.of(name + i);
            dict.put(key, i);
            keys.add(key);
        }
        return keys;
    }

    @Provide
    Arbitrary<Walk> walks() {
        Arbitrary<Integer> visitors = Arbitraries.integers().between(0, 200);
        return Combinators.combine(Arbitraries.integers().between(1, 10), visitors.list().ofMinSize(1).ofMaxSize(20))
                .as(Walk::new).withoutEdgeCases();
    }
}
