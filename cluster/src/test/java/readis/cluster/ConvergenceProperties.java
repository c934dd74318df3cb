package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;

/// Each way in which slots, epochs, roles and members change, while one node misses the change. [BusProperties] has random
/// sequences of faults and failovers.
class ConvergenceProperties {

    /// The barrier keeps a spare replica from migrating to `b` or `c`, which would make the final roles depend on timing.
    private static final String START = "configure cluster-migration-barrier 9; "
            + "start a master - 1 0-1, b master - 2 2, c master - 3 3-4, d slave a 0, e slave a 0";
    private static final String FAILOVER = "d> CLUSTER FAILOVER FORCE; wait 500 ms";
    private static final String NO_MIGRATION = "configure cluster-allow-replica-migration no";

    /// @param owners the expected owner of each slot, starting at slot 0
    /// @param replicas the expected replicas, each with its master
    record Change(List<String> lines, String owners, String replicas) {

        @Override
        public String toString() {
            return String.join("\n", lines);
        }
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("CLU-7")
    void aNodeLearnsWhatItHasMissed(@ForAll("changes") Change change) {
        ClusterScript script = new ClusterScript();
        change.lines().forEach(script::play);
        Convergence.assertReached(script.run());

        ClusterMap map = script.run().view("c").map();
        String owners = IntStream.range(0, HashSlot.COUNT).mapToObj(map::owner).flatMap(Optional::stream)
                .map(ClusterNode::ip).collect(Collectors.joining());
        String replicas = map.nodes().stream().filter(ClusterNode::isReplica)
                .map(node -> node.ip() + " of " + node.masterOrSelf().ip()).sorted().collect(Collectors.joining(", "));
        assertThat(owners).as("the owner of each slot, once all nodes agree").isEqualTo(change.owners());
        assertThat(replicas).as("the replicas, once all nodes agree").isEqualTo(change.replicas());
    }

    @Provide
    Arbitrary<Change> changes() {
        String unchanged = "d of a, e of a";
        return Arbitraries.of(Stream.of(
                missed(START, "a c e", FAILOVER, "ddbcc", "a of d, e of d"),
                missed(NO_MIGRATION + "; " + START, "a e", FAILOVER, "ddbcc", "a of d, e of d"),
                missed(START, "e", FAILOVER + "; wait 4000 ms; a> CLUSTER FAILOVER", "aabcc", unchanged),
                missed(START, "a", FAILOVER + "; wait 4000 ms; e> CLUSTER FAILOVER", "eebcc", "a of e, d of e"),
                missed(START, "e", FAILOVER + "; crash a b c d", "ddbcc", "a of d, e of d"),
                learnedIndirectly("a c e", "d", FAILOVER, "ddbcc", "a of d, e of d"),
                learnedIndirectly("b", "c", move(0, "a", "c") + "; wait 500 ms; a> CLUSTER BUMPEPOCH", "cabcc", unchanged),
                missed(START, "d", move(3, "c", "a") + "; wait 500 ms; " + move(3, "a", "b"), "aabbc", unchanged),
                missed(START, "e", "a> CLUSTER SETSLOT 3 IMPORTING @c; " + FAILOVER + "; " + move(3, "c", "b"), "ddbbc",
                        "a of d, e of d"),
                missed(START, "b", "e> CLUSTER REPLICATE @b", "aabcc", "d of a, e of b"),
                missed(START, "b", move(3, "c", "a"), "aabac", unchanged),
                missed(START, "b d", move(0, "a", "c") + "; wait 1000 ms; " + move(3, "c", "a"), "cabac", unchanged),
                missed(START, "b", move(0, "a", "c") + "; wait 1000 ms; " + move(0, "c", "a"), "aabcc", unchanged),
                missed(START + ", f slave b 0", "c", "e> CLUSTER REPLICATE @b; f> CLUSTER REPLICATE @a", "aabcc",
                        "d of a, e of b, f of a"),
                missed(START + ", x master - 0, y slave x 0", "y", "x> CLUSTER REPLICATE @b", "aabcc",
                        unchanged + ", x of b, y of b"),
                missed(START, "c", "b> CLUSTER ADDSLOTS 16383", "aabccb", unchanged),
                missed(START, "d", move(0, "a", "c"), "cabcc", unchanged),
                missed(START, "e", move(0, "a", "c") + "; " + move(1, "a", "c"), "ccbcc", "a of c, d of c, e of c"),
                missed(NO_MIGRATION + "; " + START, "a", move(2, "b", "c"), "aaccc", unchanged),
                missed(START, "c", "a> CLUSTER BUMPEPOCH; b> CLUSTER BUMPEPOCH; b> CLUSTER ADDSLOTS 5", "aabccb", unchanged),
                missed(START + "; start x master - 0 5", "b", "a> CLUSTER MEET x 6379", "aabccx", unchanged),
                missed(START + "; start x master - 7", "b", "a> CLUSTER MEET x 6379", "aabcc", unchanged),
                missed(START + "; start x master - 0", "e", "x> CLUSTER MEET b 6379; wait 1500 ms; x> CLUSTER REPLICATE @b",
                        "aabcc", unchanged + ", x of b"),
                missed(START, "e", "crash a; move a to z", "zzbcc", "d of z, e of z"),
                missed(START, "b e", "wait 4000 ms", "aabcc", unchanged),
                missed("start a master - 0 0, b master - 0 1, c master - 0 2", "a", "", "abc", ""))
                .flatMap(List::stream).toList());
    }

    /// The lines are played with each of the absent nodes crashed, and with each partitioned.
    private static List<Change> missed(String start, String absent, String lines, String owners, String replicas) {
        return Stream.of(absent.split(" ", -1)).flatMap(host -> Stream.of("crash " + host, "isolate " + host))
                .map(fault -> new Change(ClusterScript.lines(start, fault, lines, "wait 1000 ms"), owners, replicas))
                .toList();
    }

    /// Each absent node restarts while the new owner is cut off, so it first gets the old owner's claim, or an UPDATE.
    private static List<Change> learnedIndirectly(String absent, String owner, String lines, String owners,
            String replicas) {
        return Stream.of(absent.split(" ", -1)).map(host -> ClusterScript.lines(START, "crash " + host, lines,
                "wait 1000 ms", "isolate " + owner, "restart " + host, "wait 700 ms"))
                .map(script -> new Change(script, owners, replicas)).toList();
    }

    /// Moves an empty slot. The source learns of it from the target's claim.
    private static String move(int slot, String source, String target) {
        return "%3$s> CLUSTER SETSLOT %1$s IMPORTING @%2$s; %3$s> CLUSTER SETSLOT %1$s NODE @%3$s"
                .formatted(slot, source, target);
    }
}
