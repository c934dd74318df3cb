package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.kit.Task;

/// With three voters and one or two candidates, exactly one candidate gets a majority.
@Task(3)
class OneWinnerProperties {

    /// One of `a`, `d` and `e` is the master of the other two. So among any two of them there is a replica.
    @Provide
    static Arbitrary<List<Set<String>>> elections() {
        return Arbitraries.of("a", "d", "e").set().ofMinSize(2).list().ofMinSize(1).ofMaxSize(4);
    }

    @Property(tries = 20)
    void eachElectionHasOneWinner(@ForAll long seed, @ForAll("elections") List<Set<String>> elections) {
        SixNodes cluster = new SixNodes(seed);
        for (Set<String> hosts : elections) {
            cluster.forceFailover(hosts.toArray(String[]::new));
            cluster.settle();
        }
        assertThat(cluster.masters().values()).as("the masters of each epoch").hasSize(1 + elections.size())
                .allMatch(hosts -> hosts.size() == 1);
    }
}
