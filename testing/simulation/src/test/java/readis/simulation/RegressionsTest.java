package readis.simulation;

import static readis.simulation.SimulationLawsTest.passing;

import org.junit.jupiter.api.Test;

/// Bugs that random runs have found, reduced to a few steps.
class RegressionsTest {

    @Test
    void debugReloadPropagatesTheExpiredKeysThatItDrops() {
        passing("replication a b; a> DEBUG SET-ACTIVE-EXPIRE 0; a> SET k 1 PX 10; wait 20ms; a> DEBUG RELOAD; a> INCR k");
    }
}
