package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import readis.simulation.SimulatedNetwork;

/// A master and its replica run on a simulated network, and have finished their first full sync. Their data set is a list
/// of words: the write `APPEND tea`, which is not Redis's APPEND, adds `0 tea` in database 0. So far, the stream holds
/// one PING of 14 bytes. Then the link breaks, and the replica resumes.
class ReplicationExampleTest {

    private final SimulatedNetwork network = new SimulatedNetwork(new Random(1));
    private final SimulatedServer master = new SimulatedServer("master", network, new Random(2));
    private final SimulatedServer replica = new SimulatedServer("replica", network, new Random(3));
    private final long start = network.now();

    @Test
    void aLinkBreaksAndTheReplicaResumes() {
        replica.follow("master");
        runUntil(11_100);
        aWriteArrives();
        theLinkBreaks();
        theReplicaResumes();
        theReplicaAcknowledges();
    }

    /// **A write arrives.** The master appends a SELECT and the write to its stream, and sends the new bytes. The replica
    /// applies one command at a time, and its offset catches up.
    private void aWriteArrives() {
        master.write(0, "tea");
        runUntil(11_200);
        assertThat(replica.writes()).containsExactly("0 tea");
        assertThat(offset(master)).as("the bytes of PING, SELECT and APPEND").isEqualTo(14 + 23 + 25);
        assertThat(offset(replica)).isEqualTo(offset(master));
    }

    /// **The link breaks.** The master sends a transaction, but only 50 of its bytes arrive. They include MULTI and the
    /// first write. The replica applies nothing without the EXEC, so its offset stays before the transaction.
    private void theLinkBreaks() {
        long before = offset(master);
        network.cutAfter(50);
        master.write(0, "milk", "sugar");
        runUntilTheLinkIsDown();
        assertThat(replica.writes()).containsExactly("0 tea");
        assertThat(offset(replica)).isEqualTo(before).isLessThan(offset(master));
    }

    /// **The replica resumes.** It reconnects, and sends PSYNC with the replication ID and the next byte that it needs.
    /// The ID matches and the backlog has that byte, so the master sends the whole transaction again, and no snapshot.
    private void theReplicaResumes() {
        assertThat(master.node().masterRole().requests().partial()).isZero();
        runUntil(11_900);
        assertThat(replica.writes()).containsExactly("0 tea", "0 milk", "0 sugar");
        assertThat(master.node().masterRole().requests().partial()).isEqualTo(1);
        assertThat(replica.fullSyncs()).as("full syncs, including the first").isOne();
    }

    /// **The replica acknowledges.** It reports its offset once per second. Only now does the master know that the writes
    /// have arrived; WAIT counts such acknowledgements.
    private void theReplicaAcknowledges() {
        assertThat(acknowledged()).isLessThan(offset(master));
        runUntil(12_100);
        assertThat(acknowledged()).isEqualTo(offset(master));
    }

    private long acknowledged() {
        return master.node().masterRole().replicas().getFirst().acknowledged;
    }

    private void runUntilTheLinkIsDown() {
        while (replica.node().hasMasterLink() && network.now() < start + 11_300) {
            network.pass(1);
        }
    }

    private void runUntil(long millis) {
        network.pass(start + millis - network.now());
    }

    private static long offset(SimulatedServer server) {
        return server.node().history().offset();
    }
}
