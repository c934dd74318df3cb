package readis.simulation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A few random runs of each scenario.
@Tag("ci")
@Tag("slow")
class RandomRunsTest {

    @Test
    void standalone() {
        Seeds.check(Scenario.STANDALONE);
    }

    @Test
    void replication() {
        Seeds.check(Scenario.REPLICATION);
    }

    @Test
    void sentinel() {
        Seeds.check(Scenario.SENTINEL);
    }

    @Test
    void cluster() {
        Seeds.check(Scenario.CLUSTER);
    }
}
