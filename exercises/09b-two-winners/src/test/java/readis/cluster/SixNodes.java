package readis.cluster;

import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/// The stage for your tests: a cluster on a simulated network. It is here to be used, not to be changed.
///
/// The masters are `a`, `b` and `c`, each with a third of the slots. `d` and `e` are replicas of `a`, and `f` is one of `b`.
final class SixNodes {

    private static final int SLOT_OF_A = 0;

    private final BusSimulation run;
    private final SortedMap<Long, Set<String>> masters;

    /// @param seed of all chance: above all, how long each message takes
    SixNodes(long seed) {
        run = BusSimulation.ofSix(seed);
        masters = run.recordOwners(SLOT_OF_A);
    }

    /// Each of these nodes gets CLUSTER FAILOVER FORCE, all in the same moment. A replica then asks for votes at once,
    /// whether its master is up or not. A master does nothing.
    void forceFailover(String... hosts) {
        Stream.of(hosts).map(run.nodes()::get).forEach(BusNode::forceFailover);
    }

    /// From now on these nodes reach each other, but none of the others.
    void cutOff(String... hosts) {
        run.network().split(Set.of(hosts));
    }

    /// So many milliseconds pass.
    void pass(long milliseconds) {
        run.network().pass(milliseconds);
    }

    /// Ten seconds pass: all elections are over, and every replica may begin a new one.
    void settle() {
        pass(10_000);
    }

    /// Who has ever served the slots that were `a`'s at first, by the epoch in which that was: `{1=[a], 4=[d]}` when `d` has
    /// taken over in epoch 4.
    SortedMap<Long, Set<String>> masters() {
        return masters;
    }
}
