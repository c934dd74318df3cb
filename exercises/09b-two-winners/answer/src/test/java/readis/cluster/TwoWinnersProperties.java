package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/// Your regression test: the incident, replayed with thirty seeds that vary the message delays.
class TwoWinnersProperties {

    /// Both replicas of `a` are forced to fail over simultaneously. No epoch may have two masters.
    @Property(tries = 30)
    void anEpochHasOneMaster(@ForAll long seed) {
        SixNodes cluster = new SixNodes(seed);
        cluster.forceFailover("d", "e");
        cluster.pass(1000);
        assertThat(cluster.masters().values()).allMatch(hosts -> hosts.size() == 1);
    }
}
