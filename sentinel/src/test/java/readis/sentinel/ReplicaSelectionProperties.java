package readis.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;

/// Replica selection, from INFO replies to the choice.
class ReplicaSelectionProperties {

    record Replica(int priority, int offset, boolean isUp) {

        /// The model: one number per replica, with 0 for one that must not be promoted.
        int score(boolean hasSmallerId) {
            return isUp && priority > 0 ? 100 * (3 - priority) + 10 * offset + (hasSmallerId ? 1 : 0) : 0;
        }
    }

    @Provide
    Arbitrary<Replica> replicas() {
        return Combinators.combine(Arbitraries.of(0, 1, 2), Arbitraries.of(1, 2), Arbitraries.of(true, false))
                .as(Replica::new);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SEN-4")
    void theBestEligibleReplicaIsSelected(@ForAll("replicas") Replica b, @ForAll("replicas") Replica c,
            @ForAll boolean bHasSmallerId) {
        int lead = b.score(bHasSmallerId) - c.score(!bHasSmallerId);
        assertThat(selected(withReplicas(b, c, bHasSmallerId))).isEqualTo(lead == 0 ? "none" : lead > 0 ? "b" : "c");
    }

    /// The master is up, and the only peer never votes.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SEN-3")
    void aForcedFailoverPromotesTheBestReplicaWithoutVotes(@ForAll("replicas") Replica b, @ForAll("replicas") Replica c) {
        ScriptedSentinel sentinel = withReplicas(b, c, true);
        sentinel.hello("y", 0, "a", 0);
        int lead = b.score(true) - c.score(false);
        String refusal = "NOGOODSLAVE No suitable replica to promote";
        assertThat(sentinel.run("SENTINEL FAILOVER m")).isEqualTo(lead == 0 ? refusal : "OK");
        assertThat(sentinel.run("sentinel failover m"))
                .isEqualTo(lead == 0 ? refusal : "INPROG Failover already in progress");
        sentinel.pass(300);
        assertThat(sentinel.stub("b").received("SLAVEOF NO ONE")).hasSize(lead > 0 ? 1 : 0);
        assertThat(sentinel.stub("c").received("SLAVEOF NO ONE")).hasSize(lead < 0 ? 1 : 0);
    }

    /// The replica is discovered through the master's INFO. It reports twice, and the second report replaces the first.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    void aReplicaIsListedAsItLastReported(@ForAll @IntRange(max = 2) int priority, @ForAll boolean isLinkUp,
            @ForAll boolean isAnnounced) {
        ScriptedSentinel sentinel = new ScriptedSentinel(1);
        sentinel.stub("a").info("role:master slave0:ip=b,port=7,state=online");
        sentinel.stub("b").replicates("z", "master_link_status:down master_link_down_since_seconds:9 replica_announced:0");
        sentinel.pass(200);
        sentinel.stub("b").replicates("a", "slave_priority:%s slave_repl_offset:4294967296 replica_announced:%s "
                .formatted(priority, isAnnounced ? 1 : 0)
                + (isLinkUp ? "" : "master_link_status:down master_link_down_since_seconds:2"));
        sentinel.pass(1100);
        assertThat(sentinel.describe("SENTINEL REPLICAS m")).isEqualTo(!isAnnounced ? "" : ("name=b:7 ip=b port=7 runid= "
                + "flags=slave down-after-milliseconds=3000 role-reported=slave master-link-down-time=%s "
                + "master-link-status=%s master-host=a master-port=6379 slave-priority=%s slave-repl-offset=4294967296 "
                + "replica-announced=1").formatted(isLinkUp ? 0 : 2000, isLinkUp ? "ok" : "err", priority));
    }

    private static ScriptedSentinel withReplicas(Replica b, Replica c, boolean bHasSmallerId) {
        ScriptedSentinel sentinel = new ScriptedSentinel(1, "known-replica m b 6379", "known-replica m c 6379");
        String fields = "slave_priority:%s slave_repl_offset:%s run_id:%s";
        sentinel.stub("b").replicates("a", fields.formatted(b.priority, b.offset, (bHasSmallerId ? "a" : "C").repeat(40)));
        sentinel.stub("c").replicates("a", fields.formatted(c.priority, c.offset, "B".repeat(40)));
        sentinel.pass(100);
        Stream.of("b", "c").filter(host -> !(host.equals("b") ? b : c).isUp).forEach(sentinel::kill);
        return sentinel;
    }

    /// Each age is exactly at its limit, or one millisecond over it.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SEN-4")
    void aStaleReplicaIsNotEligible(@ForAll boolean isMasterDown, @ForAll boolean isReplicaDown,
            @ForAll @IntRange(max = 1) int pingOver, @ForAll @IntRange(max = 1) int infoOver,
            @ForAll @IntRange(max = 1) int linkOver) {
        ScriptedSentinel sentinel = new ScriptedSentinel(1, "known-replica m b 6379");
        sentinel.pass(100);
        sentinel.master().isSubjectivelyDown = isMasterDown;
        sentinel.master().downSince = sentinel.now - 700;
        MonitoredReplica replica = sentinel.master().replicas().iterator().next();
        replica.isSubjectivelyDown = isReplicaDown;
        replica.link.lastAvailable = sentinel.now - 5000 - pingOver;
        replica.infoAt = sentinel.now - (isMasterDown ? 5000 : 30_000) - infoOver;
        replica.linkDownTime = (isMasterDown ? 30_700L : 30_000L) + linkOver;
        assertThat(selected(sentinel)).isEqualTo(!isReplicaDown && pingOver + infoOver + linkOver == 0 ? "b" : "none");
    }

    private static String selected(ScriptedSentinel sentinel) {
        return new ReplicaSelection(sentinel.node().state()).of(sentinel.master()).map(replica -> replica.address.ip())
                .orElse("none");
    }
}
