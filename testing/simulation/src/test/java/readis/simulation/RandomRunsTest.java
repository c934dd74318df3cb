package readis.simulation;

import org.junit.jupiter.api.Test;

/// About 30 seconds of random runs.
class RandomRunsTest {

    static final int SEEDS = 8;

    @Test
    void standalone() {
        Seeds.check(Scenario.STANDALONE, 0, SEEDS);
    }

    @Test
    void replication() {
        Seeds.check(Scenario.REPLICATION, 0, SEEDS);
    }

    @Test
    void sentinel() {
        Seeds.check(Scenario.SENTINEL, 0, SEEDS);
    }

    @Test
    void cluster() {
        Seeds.check(Scenario.CLUSTER, 0, SEEDS);
    }
}
