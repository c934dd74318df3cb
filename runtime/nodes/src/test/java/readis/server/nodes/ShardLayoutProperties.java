package readis.server.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/// How a new cluster divides its slots and its nodes.
class ShardLayoutProperties {

    @Property
    void theMastersShareAllSlotsEvenly(@ForAll @IntRange(min = 1, max = 20) int masters) {
        List<Integer> borders = ClusterFormation.borders(masters);

        assertThat(borders).hasSize(masters + 1).startsWith(0).endsWith(16_384);
        for (int i = 0; i < masters; i++) {
            assertThat(borders.get(i + 1) - borders.get(i)).as("the number of slots of master %s", i)
                    .isBetween(16_384 / masters, Math.ceilDiv(16_384, masters));
        }
    }

    @Example
    void threeMastersGetTheRangesOfRedisCli() {
        assertThat(ClusterFormation.borders(3)).containsExactly(0, 5461, 10_923, 16_384);
    }

    @Property
    void theFirstNodesAreMastersWithEquallyManyReplicas(@ForAll @IntRange(min = 1, max = 3) int masters,
            @ForAll @IntRange(max = 2) int replicas) {
        List<Integer> ports = LocalCluster.portsFrom(7000, masters * (1 + replicas));

        List<ClusterFormation.Shard> shards = ClusterFormation.of(ports, masters, _ -> { }).shards();

        assertThat(ports).startsWith(7000).hasSize(masters * (1 + replicas));
        assertThat(shards).map(ClusterFormation.Shard::master).isEqualTo(ports.subList(0, masters));
        assertThat(shards).allSatisfy(shard -> assertThat(shard.replicas()).hasSize(replicas));
        assertThat(shards).flatMap(ClusterFormation.Shard::replicas)
                .containsExactlyInAnyOrderElementsOf(ports.subList(masters, ports.size()));
    }
}
