package readis.cluster;

import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.simulation.Replay;

/// Tasks 3 to 6. In `cluster a b c | d e f g`, the replicas d and g belong to a, e to b, and f to c. The key `ann` is on a.
class FailoverRunsTest {

    @Test
    @Task(3)
    void aMasterWithoutAReplicaCrashesAndReturns() {
        Replay.of("3-crash", """
                cluster a b c | d
                crash c
                wait 3s
                a> GET ann
                """)
                .shows("c is declared FAIL, which stops the cluster", "* > *: FAIL *", "a: (error) CLUSTERDOWN*");
    }

    @Test
    @Task(3)
    void oneLinkBreaks() {
        Replay.of("3-one-link", """
                cluster a b c | d
                partition a d | c
                wait 3s
                a> CLUSTER INFO
                """)
                .shows("a suspects c", "a: *cluster_slots_pfail:5462*")
                .neverShows("one master and its replica are no majority", "*: FAIL *");
    }

    @Test
    @Task(4)
    void theReplicaWithTheLastWriteWins() {
        Replay.of("4-rank", """
                cluster a b c | d e f g
                cut a d
                a> SET ann 1
                wait 600ms
                crash a
                wait 4s
                g> GET ann
                """)
                .shows("the votes are logged", "*: Failover auth granted to * for epoch *")
                .shows("g takes over with the write", "g: Failover election won*", "g: 1")
                .neverShows("d lacks the write, and waits", "d: Failover election won*");
    }

    @Test
    @Task(4)
    void aCandidateWithOneVoteTriesAgain() {
        Replay.of("4-retry", """
                cluster a b c | d
                crash a
                until Start of election delayed
                partition c | d
                until Starting a failover election
                wait 2200ms
                d> ROLE
                heal
                crash a
                wait 4s
                d> ROLE
                """)
                .shows("one vote of three is not enough", "b > d: FAILOVER_AUTH_ACK*", "d: slave *")
                .shows("d wins a later epoch", "d: Starting a failover*", "d: Starting a failover*", "d: master *");
    }

    @Test
    @Task(5)
    void twoCandidatesAskInTheSameEpoch() {
        Replay.of("5-rivals", """
                cluster a b c | d e
                delay d 100ms
                delay e 200ms
                d> CLUSTER FAILOVER FORCE
                e> CLUSTER FAILOVER FORCE
                wait 1s
                e> ROLE
                """)
                .shows("only the first wins", "*: Failover auth granted to *", "d: Failover election won*", "e: slave *");
    }

    @Test
    @Task(6)
    void aShardFailsOverTwice() {
        Replay.of("6-load", """
                cluster a b c | d
                config appendonly yes
                load
                wait 300ms
                reset a 100
                wait 1200ms
                crash a
                until Failover auth granted
                wait 10ms
                crash it
                restart it
                wait 1s
                restart a
                wait 3s
                partition d | a b c
                wait 4s
                """)
                .shows("d replaces a, then a replaces d", "d: Failover election won*", "a: Failover election won*");
    }
}
