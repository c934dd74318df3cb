package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.cluster.ClusterMessage.Failure;
import readis.laws.Law;

/// The candidate's side of an election. The replica `d` has the offset 100, and the cluster is in epoch 3.
@StatisticsReport(onFailureOnly = true)
class CandidateProperties {

    private static final Topology FAILED = Topology.SMALL.with("a master,fail - 1 0-1");

    record Vote(String voter, long epoch) {

        @Override
        public String toString() {
            return voter + " votes in epoch " + epoch;
        }
    }

    private static ScriptedNode candidate(Topology topology) {
        ScriptedNode node = new ScriptedNode("d", topology);
        untilRequest(node);
        return node;
    }

    /// The milliseconds until the next vote request, or -1 if none comes within 15 seconds.
    private static long untilRequest(ScriptedNode node) {
        long epoch = node.map.epochs().current();
        for (long waited = 1; waited < 15_000; waited++) {
            node.advance(1);
            if (node.map.epochs().current() != epoch) {
                return waited;
            }
        }
        return -1;
    }

    /// `e` is a replica, `x` a master without slots, and `z` unknown.
    @Provide
    Arbitrary<List<Vote>> votes() {
        return Combinators.combine(Arbitraries.of("a", "b", "c", "m", "n", "e", "x", "z"), Arbitraries.of(3L, 4L))
                .as(Vote::new).list().ofMinSize(6).ofMaxSize(20);
    }

    @Property(tries = 150)
    @Law("CLU-13")
    void aCandidateWinsExactlyWithAMajority(@ForAll @IntRange(min = 3, max = 5) int size,
            @ForAll("votes") List<Vote> votes) {
        ScriptedNode node = candidate(FAILED.with("x master - 0", "m master,fail? - 0" + (size > 3 ? " 6" : ""),
                "n master - 0" + (size > 4 ? " 7" : "")));
        Set<String> counted = new HashSet<>();
        for (Vote vote : votes) {
            node.from(vote.voter()).epoch(vote.epoch()).send(MessageType.AUTH_ACK);
            if (vote.epoch() == 4 && "abcmn".substring(0, size).contains(vote.voter())) {
                counted.add(vote.voter());
            }
            assertThat(node.map.isMine(0)).as("won with %s of %d", counted, size).isEqualTo(2 * counted.size() > size);
        }
        Statistics.label("won").collect(node.map.isMine(0)).coverage(coverage -> {
            coverage.check(true).percentage(share -> share > 20);
            coverage.check(false).percentage(share -> share > 20);
        });
    }

    @Example
    @Law("CLU-13")
    void aWinnerClaimsTheSlotsInTheEpochOfItsElection() {
        ScriptedNode node = candidate(FAILED);
        assertThat(node.sent(MessageType.AUTH_REQUEST)).hasSize(4).noneMatch(sent -> sent.message().header().isForced());
        node.from("e").epoch(9).send(MessageType.PONG);
        node.from("b").epoch(4).send(MessageType.AUTH_ACK);
        node.from("c").epoch(4).send(MessageType.AUTH_ACK);
        assertThat(node.calls).contains("promote");
        assertThat(node.sent(MessageType.PONG)).hasSize(4).extracting(sent -> sent.message().header())
                .allMatch(claim -> claim.configEpoch() == 4 && claim.slots().equals(PeerMessage.slots(0, 1)));
    }

    @Property
    @Law("CLU-13")
    void anElectionExpiresAfterTwoTimeouts(@ForAll boolean isLate) {
        ScriptedNode node = candidate(FAILED);
        node.from("b").send(MessageType.AUTH_ACK);
        node.advance(2 * ScriptedNode.TIMEOUT + (isLate ? 1 : 0));
        node.from("c").send(MessageType.AUTH_ACK);
        assertThat(node.map.isMine(0)).isEqualTo(!isLate);
    }

    @Example
    @Law("CLU-13")
    void aRetryStartsWithoutVotes() {
        ScriptedNode node = candidate(FAILED);
        node.from("b").send(MessageType.AUTH_ACK);
        node.advance(4 * ScriptedNode.TIMEOUT);
        assertThat(node.cluster.bus().election().state()).isInstanceOf(ElectionState.Candidate.class);
        assertThat(untilRequest(node)).isBetween(501L, 1000L);
        node.from("c").epoch(5).send(MessageType.AUTH_ACK);
        assertThat(node.map.isMine(0)).isFalse();
    }

    @Example
    void aStalledElectionLogsWhy() {
        ScriptedNode node = candidate(FAILED);
        node.from("b").send(MessageType.AUTH_ACK);
        node.advance(4 * ScriptedNode.TIMEOUT);
        untilRequest(node);
        node.from("c").epoch(5).send(MessageType.AUTH_ACK);
        assertThat(node.log).filteredOn(line -> line.matches("(Currently|Needed).*")).containsExactly(
                "Currently unable to failover: Failover attempt expired.",
                "Needed quorum: 2. Number of votes received so far: 1",
                "Currently unable to failover: Waiting the delay before I can start a new failover.",
                "Currently unable to failover: Waiting for votes, but majority still not reached.",
                "Needed quorum: 2. Number of votes received so far: 1");
    }

    @Example
    @Law("CLU-13")
    void votesToReplaceOneMasterDoNotReplaceAnother() {
        ScriptedNode node = candidate(FAILED.with("c master,fail - 3 4-5"));
        node.from("a").send(MessageType.AUTH_ACK);
        node.call("CLUSTER REPLICATE @c");
        node.from("b").send(MessageType.AUTH_ACK);
        assertThat(node.cluster.isReplica()).isTrue();
    }

    @Property
    @Law("CLU-19")
    void aReplicaWaitsASecondPerBetterSibling(@ForAll @IntRange(min = 99, max = 101) int first,
            @ForAll @IntRange(min = 99, max = 101) int second, @ForAll boolean abstains, @ForAll boolean learnsLate) {
        ScriptedNode node = new ScriptedNode("d", Topology.SMALL.with("f slave a 0"));
        node.from("e").offset(first).send(MessageType.PONG);
        if (learnsLate) {
            node.from("b").send(MessageType.FAIL, new Failure(Topology.id("a")));
        }
        node.from("f").offset(second).flags(abstains ? Set.of(NodeFlag.NO_FAILOVER) : Set.of()).send(MessageType.PONG);
        node.from("b").offset(999).send(MessageType.FAIL, new Failure(Topology.id("a")));
        long rank = (first > 100 ? 1L : 0L) + (second > 100 && !abstains ? 1 : 0);
        assertThat(node.recipients(MessageType.PONG)).containsExactly("e", "f");
        assertThat(untilRequest(node)).isBetween(500 + 1000 * rank, 999 + 1000 * rank);
    }

    @Provide
    Arbitrary<String> masters() {
        return Arbitraries.of("a master,fail - 1 0", "a master,fail? - 1 0", "a master - 1 0", "a master,fail - 1");
    }

    @Property
    @Law("CLU-19")
    void onlyAnEligibleReplicaAsks(@ForAll("masters") String master, @ForAll boolean noFailover, @ForAll boolean isStale,
            @ForAll @IntRange(max = 2) int factor, @ForAll boolean isForced) {
        ScriptedNode node = new ScriptedNode("d", Topology.SMALL.with(master)).set("replica-no-failover", noFailover)
                .set("replica-validity-factor", factor);
        node.masterSilence = (1 + factor) * ScriptedNode.TIMEOUT + node.masterPingPeriod() + (isStale ? 1 : 0);
        if (isForced) {
            node.call("CLUSTER FAILOVER FORCE");
        }
        node.advance(1000);
        boolean automatic = master.contains("fail ") && !noFailover && (factor == 0 || !isStale);
        assertThat(node.sent(MessageType.AUTH_REQUEST)).hasSize(master.endsWith("0") && (isForced || automatic) ? 4 : 0);
    }
}
