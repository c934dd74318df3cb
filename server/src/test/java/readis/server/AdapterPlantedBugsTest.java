package readis.server;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the cluster's and Sentinel's adapters, each caught by a test of its law.
@Tag("ci")
class AdapterPlantedBugsTest {

    @Test
    @Rejects("SRV-70")
    void theLockIsNeverReleased() {
        PlantedBug.in("ServerCluster").replace("lock.release();", "").assertCaughtBy("ClusterStartProperties");
    }

    @Test
    @Rejects("SRV-71")
    void aLostLinkKeepsItsBuffer() {
        PlantedBug.in("BusSockets").replace("connections.remove(number);", "").assertCaughtBy("ClusterBusProperties");
    }

    @Test
    @Rejects("SRV-72")
    void askingEndsAtTheFirstQueuedCommand() {
        PlantedBug.in("ServerCluster").replace(">= 0", "> 0").assertCaughtBy("ClusterRoutingProperties");
    }

    @Test
    @Rejects("SRV-73")
    void aReplicasDataNeverAges() {
        PlantedBug.in("ServerCluster").replace(".masterSilence", ".pingPeriod").assertCaughtBy("ClusterFailoverProperties");
    }

    @Test
    @Rejects("SRV-74")
    void connectionsAreCachedByHostAlone() {
        PlantedBug.in("SocketMigrationPool").replace("+ \":\" + port", "").assertCaughtBy("MigrateProperties");
    }

    @Test
    @Rejects("SRV-75")
    void replicasChooseTheirPortByTheBus() {
        PlantedBug.in("ServerCluster").replace("tls().replication", "tls().cluster").assertCaughtBy("NodeAddressProperties");
    }

    @Test
    @Rejects("SRV-76")
    void unwantedConnectionsStayOpen() {
        PlantedBug.in("ServerSentinel").replace("ServerConnection::disconnect", "_ -> { }")
                .assertCaughtBy("SentinelAdapterProperties");
    }

    @Test
    @Rejects("SRV-77")
    void aFailedSaveIsAcknowledged() {
        PlantedBug.in("ServerSentinel").replace("return false; } finally", "return true; } finally")
                .assertCaughtBy("SentinelAdapterProperties#anAcknowledgedChangeSurvivesACrash");
    }

    @Test
    @Rejects("SRV-78")
    void aScriptMayIgnoreItsTimeout() {
        PlantedBug.in("SentinelScripts").replace("destroyForcibly", "destroy").assertCaughtBy("SentinelEventProperties");
    }

    @Test
    @Rejects("SRV-78")
    void aScriptGetsNoWarningAboutAReplica() {
        PlantedBug.in("SentinelState").replace("if (level == Level.WARNING)", "if (ofMaster.isEmpty())")
                .assertCaughtBy("SentinelEventProperties#aMastersScriptGetsTheWarningsAboutItsReplica");
    }

    @Test
    @Rejects("SRV-79")
    void anAddressIsStoredAsItWasTyped() {
        PlantedBug.in("BusSockets").replace("literal(text).map(AddressText::host)", "literal(text).map(_ -> text)")
                .assertCaughtBy("NodeAddressProperties#aNodeMeetsOnlyIpAddressesInTheirCanonicalForm");
    }

    @Test
    @Rejects("SRV-80")
    void theBusWorksOnEveryTick() {
        PlantedBug.in("readis.cluster.Cluster").replace("if (isDue &&", "if (")
                .assertCaughtBy("HeartbeatProperties#aFasterTickAtMostDoublesThePings");
    }

    @Test
    @Rejects("SRV-81")
    void aSentinelKeepsItsSavePoints() {
        PlantedBug.in("ServerSentinel").replace("directive(\"save\").set(\"\");", "")
                .assertCaughtBy("SentinelDataProperties#aSentinelWritesNoDataFile");
    }

    @Test
    @Rejects("SRV-82")
    void theTickRateIsConstant() {
        PlantedBug.in("ServerSentinel").replace("+ random.nextInt(10)", "")
                .assertCaughtBy("SentinelTimerProperties#theTickRateVariesWhateverIsConfigured");
    }

    @Test
    @Rejects("SRV-82")
    void theRandomTickRateIsSaved() {
        PlantedBug.in("ServerSentinel").replace("ticks.set(DEFAULT_HZ);", "")
                .assertCaughtBy("SentinelTimerProperties#theRandomTickRateIsNeverSaved");
    }

    @Test
    @Rejects("SRV-83")
    void aSentinelSendsItsPeersNoPassword() {
        PlantedBug.in("ServerSentinel").replace("directive(\"requirepass\").text()", "\"\"")
                .assertCaughtBy("SentinelAccessProperties#aSentinelLogsInToItsPeersWithItsOwnPassword");
    }
}
