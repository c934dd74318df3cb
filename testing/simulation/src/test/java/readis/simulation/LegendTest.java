package readis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/// The roles that are printed before a run.
class LegendTest {

    @Test
    void replicationIsAChain() {
        assertThat(roles("replication a b c")).containsExactly("a: master", "b: replica of a", "c: replica of b");
    }

    @Test
    void sentinelsHaveANameForEachMaster() {
        assertThat(roles("sentinel a b c, d e | s1")).containsExactly(
                "a: master, which the sentinels call m", "b: replica of a", "c: replica of a",
                "d: master, which the sentinels call m2", "e: replica of d", "s1: sentinel");
    }

    @Test
    void aClustersReplicasAreAssignedInTurn() {
        assertThat(roles("cluster a b c | d e f g")).containsExactly("a: master", "b: master", "c: master",
                "d: replica of a", "e: replica of b", "f: replica of c", "g: replica of a");
    }

    private static List<String> roles(String topology) {
        return Legend.of(Script.parse(topology)).lines().filter(line -> line.startsWith(" ")).map(String::strip).toList();
    }
}
