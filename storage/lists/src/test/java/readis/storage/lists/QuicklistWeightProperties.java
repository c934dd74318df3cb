package readis.storage.lists;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.storage.listpack.Listpack;
import readis.storage.listpack.ListpackStep;

/// A quicklist keeps running totals of its nodes and their memory. They must not drift.
class QuicklistWeightProperties {

    @Property(tries = 300)
    @StatisticsReport(onFailureOnly = true)
    void theTotalsMatchTheNodes(@ForAll("steps") List<ListpackStep> steps, @ForAll("limits") NodeLimit limit) {
        ListSubject subject = new ListSubject(limit);
        steps.forEach(subject::take);
        Statistics.collect(subject.list instanceof Quicklist);
        Statistics.coverage(seen -> seen.check(true).percentage(share -> share >= 30));
        if (subject.list instanceof Quicklist list) {
            long empty = new Quicklist(limit, new Listpack()).weight();
            assertThat(list.nodeCount()).isEqualTo(list.nodes().size());
            assertThat(list.weight() - empty)
                    .isGreaterThanOrEqualTo(list.nodes().stream().mapToLong(node -> node.bytes().length()).sum());

            list.delete(0, list.size());

            assertThat(list.weight()).isEqualTo(empty);
        }
    }

    @Provide
    Arbitrary<List<ListpackStep>> steps() {
        return ListValueProperties.steps();
    }

    @Provide
    Arbitrary<NodeLimit> limits() {
        return ListValueProperties.limits();
    }
}
