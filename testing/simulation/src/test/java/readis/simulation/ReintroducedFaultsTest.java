package readis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;

/// Faults that Readis once had, put back one at a time. Random runs must find each; the test prints in which run.
@Tag("long")
class ReintroducedFaultsTest {

    private static final Pattern FAILED_SEED = Pattern.compile("--seed (-?\\d+)");

    /// A fault can break several laws, and the seed decides which check notices first. So any violation counts, provided
    /// that the same seed has none without the fault.
    private static void assertFound(Scenario scenario, PlantedBug bug) {
        String failure = failureOfRandomRuns(scenario, bug);
        System.out.println(failure);
        Matcher seed = FAILED_SEED.matcher(failure);
        assertThat(seed.find()).as("a run has a violation: %s", failure).isTrue();

        Run withoutFault = Simulation.check(scenario.script(Long.parseLong(seed.group(1))));
        assertThat(withoutFault.violation()).as("seed %s without the fault", seed.group(1)).isEmpty();
    }

    private static String failureOfRandomRuns(Scenario scenario, PlantedBug bug) {
        System.setProperty(Seeds.COUNT, "400");
        try {
            return bug.failureOf("RandomRunsTest#" + scenario.word()).getMessage();
        } finally {
            System.clearProperty(Seeds.COUNT);
        }
    }

    @Test
    void replayedRestoreAsksTheClock() {
        assertFound(Scenario.REPLICATION, PlantedBug.in("DumpCommands")
                .replace("keyspace.diesAtOnce(deadline, clock.millis())", "deadline <= clock.millis()"));
    }

    @Test
    void aKeyRenewedDuringAFullSyncLosesItsTags() {
        assertFound(Scenario.REPLICATION,
                PlantedBug.in("ServerModuleHost").replace("server.replication().module().replay(() ->", "("));
    }

    @Test
    void reloadingTheAofPropagatesFlushall() {
        assertFound(Scenario.REPLICATION,
                PlantedBug.in("Effects").replace("isMuted = true;", ""));
    }

    @Test
    void theSnapshotOfFlushallClaimsLaterWrites() {
        assertFound(Scenario.REPLICATION,
                PlantedBug.in("readis.replication.Replication").replace("return isMidWrite ?", "return false ?"));
    }

    @Test
    void aReplicaAcknowledgesBeforeItsAof() {
        assertFound(Scenario.REPLICATION, PlantedBug.in("readis.replication.ReplicaRole")
                .replace("pending.request(history.offset())",
                        "{ pending.request(history.offset()); pending.take(history.offset()).forEach(this::send); }"));
    }

    @Test
    void aSnapshotIsInstalledAfterAPromotion() {
        assertFound(Scenario.REPLICATION,
                PlantedBug.in("readis.replication.ReplicaRole").replace("if (link instanceof Received) {", "if (false) {"));
    }

    @Test
    void anUnknownSourceAddressEndsTheServer() {
        assertFound(Scenario.REPLICATION, PlantedBug.in("PeerNetwork").replace(
                "LOG.verbose(\"Connecting without bind-source-addr {}: {}\", source, unusable.getMessage());",
                "throw new java.nio.channels.UnresolvedAddressException();"));
    }

    @Test
    void aReplicationPingFallsInsideClusterFailover() {
        assertFound(Scenario.CLUSTER,
                PlantedBug.in("ReplicationNode").replace("failover.isOn() || dataset.isFrozen()", "failover.isOn()"));
    }

    @Test
    void aSlotLearnedByGossipIsNotSaved() {
        assertFound(Scenario.CLUSTER, PlantedBug.in("SlotClaims").replace(
                "cluster.assign(won, claimant);", """
                boolean wasSaved = !cluster.map().isUnsaved();
                cluster.assign(won, claimant);
                if (wasSaved) { cluster.map().markSaved(); }"""));
    }

    @Test
    void aMovedReplicaWinsWithItsOldData() {
        assertFound(Scenario.CLUSTER,
                PlantedBug.in("ClusterMap").replace("return isAwaitingSync;", "return false;"));
    }

    /// Java resolves the empty address to loopback. The simulated network has none, so this uses the sentinel's address.
    @Test
    void aSentinelTakesItselfForAnUnresolvedPeer() {
        assertFound(Scenario.SENTINEL, PlantedBug.in("InstanceConnector")
                .replace("if (!instance.address.isResolved()) {", "if (false) {")
                .andIn("SentinelCommands").replace("&& !candidate.equals(state.durable.id())", "")
                .andIn("InMemoryNetwork").replace("names.get(host)", "host.isEmpty() ? ip : names.get(host)"));
    }
}
