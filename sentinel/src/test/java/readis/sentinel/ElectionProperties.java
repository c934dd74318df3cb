package readis.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.sentinel.ScriptedSentinel.ID;
import static readis.sentinel.ScriptedSentinel.id;
import static readis.sentinel.ScriptedSentinel.peer;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.sentinel.FailoverState.SelectingReplica;

/// Votes, quorums and configuration epochs. The domains are small, so every case is enumerated.
class ElectionProperties {

    private static final List<String> PEERS = List.of("p", "q", "r", "s");

    @Example
    @Law("SEN-1")
    void noInterleavingElectsTwoLeaders() {
        ElectionExplorer explorer = new ElectionExplorer();
        explorer.explore();
        assertThat(explorer.victories()).as("each candidate can win each epoch").isEqualTo(4);
    }

    enum Interruption { NONE, CRASH, RESET, SWITCH }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SEN-1")
    void aVoteIsGrantedOnlyInAnUnusedCurrentEpoch(@ForAll @IntRange(min = 1, max = 3) int first,
            @ForAll @IntRange(max = 3) int helloEpoch, @ForAll Interruption interruption,
            @ForAll @IntRange(max = 3) int second) {
        ScriptedSentinel sentinel = new ScriptedSentinel(2);
        Reply reply = sentinel.process.run(Request.of("SENTINEL", "is-master-down-by-addr", "a", "6379", "" + first, "ann"));
        assertThat(ScriptedSentinel.text(reply)).isEqualTo("0 ann " + first);
        assertThat(sentinel.process.file()).as("saved before the reply").contains("leader-epoch m " + first);
        sentinel.hello("y", helloEpoch, "a", 0);
        switch (interruption) {
            case NONE -> { }
            case CRASH -> sentinel.restart();
            case RESET -> sentinel.run("SENTINEL RESET m");
            case SWITCH -> sentinel.hello("y", helloEpoch, "b", 1);
        }
        String refusal = (interruption == Interruption.NONE ? "0 ann " : "0 * ") + first;
        assertThat(sentinel.run("SENTINEL is-master-down-by-addr " + sentinel.masterAddress() + " " + second + " bob"))
                .isEqualTo(second > first && second >= helloEpoch ? "0 bob " + second : refusal);
    }

    enum Otherwise { ABSTAINS, VOTES_FOR_A_RIVAL, VOTED_EARLIER, VOTES_LATER }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SEN-3")
    void aLeaderNeedsAMajorityAndTheQuorum(@ForAll @IntRange(max = 4) int peers, @ForAll @IntRange(max = 4) int supporters,
            @ForAll @IntRange(min = 1, max = 5) int quorum, @ForAll Otherwise otherwise) {
        ScriptedSentinel sentinel = withPeers(peers, quorum);
        for (String host : PEERS) {
            switch (otherwise) {
                case ABSTAINS -> sentinel.stub(host).answers(true, "*", 1);
                case VOTES_FOR_A_RIVAL -> sentinel.stub(host).answers(true, id("p"), 1);
                case VOTED_EARLIER -> sentinel.stub(host).answers(true, ID, 0);
                case VOTES_LATER -> sentinel.stub(host).answers(true, ID, 2);
            }
        }
        PEERS.subList(0, supporters).forEach(host -> sentinel.stub(host).answers(true, ID, 1));
        sentinel.kill("a");
        sentinel.pass(3600);
        int votes = 1 + Math.min(supporters, peers);
        assertThat(sentinel.events("+elected-leader")).as("elections won with %s of %s votes", votes, peers + 1)
                .hasSize(2 * votes > peers + 1 && votes >= quorum ? 1 : 0);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SEN-7")
    void aFailoverStartsOnlyWhenAQuorumReportsTheMasterDown(@ForAll boolean isDownHere,
            @ForAll @IntRange(max = 3) int agreeing, @ForAll @IntRange(min = 1, max = 5) int quorum) {
        ScriptedSentinel sentinel = withPeers(3, quorum);
        PEERS.forEach(host -> sentinel.stub(host).answers(PEERS.indexOf(host) < agreeing, "*", 0));
        sentinel.stub("a").isUp = !isDownHere;
        sentinel.pass(3600);
        int expected = isDownHere && 1 + agreeing >= quorum ? 1 : 0;
        assertThat(sentinel.events("+odown")).hasSize(expected);
        assertThat(sentinel.events("+try-failover")).hasSize(expected);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SEN-6")
    void theHighestConfigurationEpochWins(@ForAll @IntRange(max = 2) int ofB, @ForAll @IntRange(max = 2) int ofA,
            @ForAll @IntRange(max = 2) int ofC, @ForAll boolean crashes) {
        ScriptedSentinel sentinel = new ScriptedSentinel(2);
        List<String> hosts = List.of("a", "b", "a", "c");
        List<Integer> epochs = List.of(0, ofB, ofA, ofC);
        for (int i = 0; i < hosts.size(); i++) {
            sentinel.hello("y", 0, hosts.get(i), epochs.get(i));
            if (crashes) {
                sentinel.restart();
            }
        }
        int highest = Collections.max(epochs);
        assertThat(sentinel.masterAddress()).isEqualTo(hosts.get(epochs.indexOf(highest)) + " 6379");
        assertThat(sentinel.process.file()).contains("config-epoch m " + highest, "current-epoch " + highest);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    void ckquorumCountsTheSentinelsThatAreUp(@ForAll @IntRange(max = 4) int peers, @ForAll @IntRange(max = 4) int up,
            @ForAll @IntRange(min = 1, max = 5) int quorum) {
        ScriptedSentinel sentinel = withPeers(peers, quorum);
        PEERS.stream().skip(up).forEach(sentinel::kill);
        sentinel.pass(3200);
        int usable = 1 + Math.min(up, peers);
        List<String> lacking = Stream.of(usable >= quorum ? "" : "the specified quorum for this master",
                2 * usable > peers + 1 ? "" : "the majority and authorize a failover").filter(what -> !what.isEmpty())
                .map("Not enough available Sentinels to reach "::concat).toList();
        assertThat(sentinel.run("SENTINEL CKQUORUM m")).isEqualTo(lacking.isEmpty()
                ? "OK " + usable + " usable Sentinels. Quorum and failover authorization can be reached"
                : "NOQUORUM " + usable + " usable Sentinels. " + String.join(". ", lacking));
    }

    /// No two voters may share an address: a new ID replaces the peer there, and a known ID leaves it with port 0.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    void peersAreListedAsTheirHellosSay(@ForAll @Size(4) List<@IntRange(max = 3) Integer> hellos) {
        ScriptedSentinel sentinel = new ScriptedSentinel(2);
        Map<String, String> addresses = new LinkedHashMap<>();
        for (int hello : hellos) {
            String id = id(PEERS.get(hello / 2));
            String host = PEERS.get(hello % 2);
            sentinel.hello(host + ",26379," + id + ",0,m,a,6379,0");
            String address = "ip=" + host + " port=26379";
            if (!addresses.containsKey(id)) {
                addresses.values().remove(address);
            }
            addresses.replaceAll((_, other) -> other.equals(address) ? "ip=" + host + " port=0" : other);
            addresses.put(id, address);
        }
        assertThat(sentinel.describe("SENTINEL SENTINELS m")).isEqualTo(String.join(" ", addresses.keySet().stream()
                .map(id -> "name=" + id + " " + addresses.get(id) + " runid=" + id + " flags=sentinel,disconnected "
                        + "down-after-milliseconds=3000 voted-leader=? voted-leader-epoch=0").toList()));
    }

    private static ScriptedSentinel withPeers(int count, int quorum) {
        return new ScriptedSentinel(quorum, PEERS.stream().limit(count).map(ScriptedSentinel::peer).toArray(String[]::new));
    }

    @Example
    void aCandidateVotesForItselfBeforeAnotherMasterRaisesTheEpoch() {
        ScriptedSentinel sentinel = new ScriptedSentinel(1, "monitor n a 6380 1", "monitor o a 6381 1",
                "down-after-milliseconds n 3000", "down-after-milliseconds o 3000");
        sentinel.kill("a");
        sentinel.await("+try-failover");
        assertThat(sentinel.process.file()).contains("leader-epoch m 1", "leader-epoch n 2", "leader-epoch o 3");
        assertThat(sentinel.process.saves).isEqualTo(1);
        sentinel.pass(100);
        assertThat(sentinel.events("+elected-leader")).hasSize(3);
    }

    @Example
    void aCandidateWhoseEpochIsStaleRunsInTheCurrentOne() {
        ScriptedSentinel sentinel = withPeers(2, 1);
        sentinel.stub("p").answers(true, "*", 0);
        sentinel.kill("a");
        sentinel.await("+try-failover");
        sentinel.hello("p", 5, "a", 0);
        sentinel.stub("p").answers(true, ID, 5);
        assertThat(sentinel.await("+elected-leader")).isEqualTo(200);
        assertThat(sentinel.stub("p").requests).contains("SENTINEL is-master-down-by-addr a 6379 5 " + ID);
        assertThat(sentinel.master().failover.state()).isEqualTo(new SelectingReplica(5));
        assertThat(sentinel.log).containsOnlyOnce(id("p") + " voted for " + ID + " 5");
    }

    @Example
    void aLostElectionIsRetriedAfterTwoFailoverTimeouts() {
        ScriptedSentinel sentinel = withPeers(2, 1);
        sentinel.kill("a");
        sentinel.await("+try-failover");
        assertThat(sentinel.await("-failover-abort-not-elected")).isEqualTo(10_600);
        assertThat(sentinel.await("+new-epoch 2")).isEqualTo(40_500 - 10_600);
        assertThat(sentinel.log).filteredOn(line -> line.startsWith("Next failover delay")).hasSize(1);
    }

    @Example
    void aVoterDoesNotCompeteWithItsCandidate() {
        ScriptedSentinel sentinel = withPeers(2, 1);
        sentinel.kill("a");
        sentinel.run("SENTINEL is-master-down-by-addr a 6379 1 ann");
        assertThat(sentinel.await("+try-failover")).isEqualTo(40_500);
    }

    @Example
    void aSentinelIsNeverItsOwnPeer() {
        ScriptedSentinel sentinel = new ScriptedSentinel(1, peer("x"));
        sentinel.hello("x", 0, "a", 0);
        assertThat(sentinel.run("SENTINEL SENTINELS m")).isEmpty();
        assertThat(sentinel.run("SENTINEL is-master-down-by-addr a 6379 1 " + ID)).isEqualTo("0 * 0");
    }
}
