package readis.cluster;

import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/// The fixture for your tests: a cluster on a simulated network. Do not change it.
///
/// The masters `a`, `b` and `c` each own a third of the slots. `d` and `e` replicate `a`, and `f` replicates `b`.
final class SixNodes {

    private static final int SLOT_OF_A = 0;

    private final BusSimulation run;
    private final SortedMap<Long, Set<String>> masters;

    /// @param seed decides all randomness, such as the delay of each message
    SixNodes(long seed) {
        run = BusSimulation.ofSix(seed);
        masters = run.recordOwners(SLOT_OF_A);
    }

    /// Sends CLUSTER FAILOVER FORCE to these nodes simultaneously. A replica requests votes at once; a master ignores it.
    void forceFailover(String... hosts) {
        Stream.of(hosts).map(run.nodes()::get).forEach(BusNode::forceFailover);
    }

    /// Partitions these nodes from the others.
    void cutOff(String... hosts) {
        run.network().split(Set.of(hosts));
    }

    /// Advances the simulated time.
    void pass(long milliseconds) {
        run.network().pass(milliseconds);
    }

    /// Ten seconds pass: all elections are over, and every replica may begin a new one.
    void settle() {
        pass(10_000);
    }

    /// The nodes that have acquired the slots of `a`, by epoch: `{1=[a], 4=[d]}` after `d` has won epoch 4.
    SortedMap<Long, Set<String>> masters() {
        return masters;
    }
}
