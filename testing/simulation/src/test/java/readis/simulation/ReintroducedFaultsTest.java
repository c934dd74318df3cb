package readis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;

/// Faults that Readis once had, put back one at a time. Random runs must find each; the test prints in which run.
@Tag("long")
class ReintroducedFaultsTest {

    private static void assertFound(Scenario scenario, String checks, PlantedBug bug) {
        System.setProperty(Seeds.COUNT, "400");
        try {
            String failure = bug.failureOf("RandomRunsTest#" + scenario.word()).getMessage();
            System.out.println(failure);
            assertThat(failure).containsPattern("\"(" + checks + "): ");
        } finally {
            System.clearProperty(Seeds.COUNT);
        }
    }

    @Test
    void replayedRestoreAsksTheClock() {
        assertFound(Scenario.REPLICATION, "divergence|durability", PlantedBug.in("DumpCommands")
                .replace("keyspace.diesAtOnce(deadline, clock.millis())", "deadline <= clock.millis()"));
    }

    @Test
    void aKeyRenewedDuringAFullSyncLosesItsTags() {
        assertFound(Scenario.REPLICATION, "divergence",
                PlantedBug.in("ServerModuleHost").replace("server.replication().module().replay(() ->", "("));
    }

    @Test
    void reloadingTheAofPropagatesFlushall() {
        assertFound(Scenario.REPLICATION, "divergence|durability|history|confirmation|exception",
                PlantedBug.in("Effects").replace("isMuted = true;", ""));
    }

    @Test
    void theSnapshotOfFlushallClaimsLaterWrites() {
        assertFound(Scenario.REPLICATION, "divergence|history|exception",
                PlantedBug.in("readis.replication.Replication").replace("return isMidWrite ?", "return false ?"));
    }

    @Test
    void aReplicaAcknowledgesBeforeItsAof() {
        assertFound(Scenario.REPLICATION, "durability|confirmation", PlantedBug.in("readis.replication.ReplicaRole")
                .replace("pending.request(history.offset())",
                        "{ pending.request(history.offset()); pending.take(history.offset()).forEach(this::send); }"));
    }

    @Test
    void aSnapshotIsInstalledAfterAPromotion() {
        assertFound(Scenario.REPLICATION, "history|divergence|confirmation",
                PlantedBug.in("readis.replication.ReplicaRole").replace("if (link instanceof Received) {", "if (false) {"));
    }

    @Test
    void anUnknownSourceAddressEndsTheServer() {
        assertFound(Scenario.REPLICATION, "exception", PlantedBug.in("PeerNetwork").replace(
                "LOG.verbose(\"Connecting without bind-source-addr {}: {}\", source, unusable.getMessage());",
                "throw new java.nio.channels.UnresolvedAddressException();"));
    }

    @Test
    void aReplicationPingFallsInsideClusterFailover() {
        assertFound(Scenario.CLUSTER, "liveness",
                PlantedBug.in("ReplicationNode").replace("failover.isOn() || dataset.isFrozen()", "failover.isOn()"));
    }

    @Test
    void aSlotLearnedByGossipIsNotSaved() {
        assertFound(Scenario.CLUSTER, "durability|liveness", PlantedBug.in("SlotClaims").replace(
                "cluster.assign(won, claimant);", """
                boolean wasSaved = !cluster.map().isUnsaved();
                cluster.assign(won, claimant);
                if (wasSaved) { cluster.map().markSaved(); }"""));
    }

    @Test
    void aMovedReplicaWinsWithItsOldData() {
        assertFound(Scenario.CLUSTER, "selection",
                PlantedBug.in("ClusterMap").replace("return isAwaitingSync;", "return false;"));
    }

    /// Java resolves the empty address to loopback. The simulated network has none, so this uses the sentinel's address.
    @Test
    void aSentinelTakesItselfForAnUnresolvedPeer() {
        assertFound(Scenario.SENTINEL, "election", PlantedBug.in("InstanceConnector")
                .replace("if (!instance.address.isResolved()) {", "if (false) {")
                .andIn("SentinelCommands").replace("&& !candidate.equals(state.durable.id())", "")
                .andIn("InMemoryNetwork").replace("names.get(host)", "host.isEmpty() ? ip : names.get(host)"));
    }
}
