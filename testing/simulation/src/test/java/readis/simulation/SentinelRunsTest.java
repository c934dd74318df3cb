package readis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Sentinel failovers that depend on the servers' data, or on several masters.
@Tag("ci")
class SentinelRunsTest {

    @Test
    void theReplicaWithTheLastWriteIsPromoted() {
        for (String lagging : new String[] {"b", "c"}) {
            Replay.of("best-replica", """
                    sentinel a b c | s1 s2 s3
                    cut a %s
                    a> SET k 1
                    wait 100ms
                    crash a
                    wait 14s
                    master> GET k
                    expect 1
                    """.formatted(lagging)).neverShows("the lagging replica is not promoted", lagging + ": master*");
        }
    }

    /// A retry comes after eight seconds. A split vote can force one, so this is a statement about most runs.
    @Test
    void mastersThatCrashTogetherAreReplacedWithoutARetry() {
        Script script = Script.parse("sentinel a b, c d, e f | s1 s2 s3\ncrash a\ncrash c\ncrash e\nwait 6s");
        assertThat(IntStream.rangeClosed(1, 5).mapToObj(seed -> Simulation.check(script.withSeed(seed))))
                .allMatch(run -> run.violation().isEmpty()).map(run -> run.count(Run.Kind.FAILOVER))
                .filteredOn(failovers -> failovers == 3).hasSizeGreaterThanOrEqualTo(3);
    }
}
