package readis.replication;

import net.jqwik.api.statistics.Statistics;

/// Fails a property whose inputs too rarely reach the case that it is about.
final class Coverage {

    private Coverage() {
    }

    static void require(String label, boolean occurred, double minPercent) {
        Statistics.label(label).collect(occurred)
                .coverage(coverage -> coverage.check(true).percentage(percent -> percent >= minPercent));
    }
}
