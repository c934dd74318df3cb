package readis.laws;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.statistics.Statistics;

/// The subject of [PlantedBugTest]: a function and a deliberately weak property of it.
class AbsoluteValueProperties {

    static int absolute(int number) {
        return number < 0 ? -number : number;
    }

    @Property
    void isNeverNegative(@ForAll byte number) {
        assertThat(absolute(number)).isNotNegative();
        Statistics.collect(absolute(number) > 0);
        Statistics.coverage(coverage -> coverage.check(true).count(count -> count > 0));
    }
}
