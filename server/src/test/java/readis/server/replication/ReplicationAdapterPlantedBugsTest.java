package readis.server.replication;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by the property of its law.
@Tag("ci")
class ReplicationAdapterPlantedBugsTest {

    @Test
    @Rejects("SRV-60")
    void aReconnectionForgetsTheDatabase() {
        PlantedBug.in(MasterClient.class).replace("registered.session().select(session.database());", "")
                .assertCaughtBy(StreamProperties.class, "theSelectedDatabaseSurvivesAPartialResync");
    }

    @Test
    @Rejects("SRV-60")
    void aRestartedMasterSendsNoDelForTheKeysThatItSkipped() {
        PlantedBug.in(ServerReplication.class).replace("files.loader().takeExpired()", "List.of()")
                .assertCaughtBy(StreamProperties.class, "aKeyThatExpiresDuringAnInterruptionIsDeletedOnTheReplica");
    }

    @Test
    @Rejects("SRV-61")
    void aReplicaAppliesWritesThatItCannotPersist() {
        PlantedBug.in(MasterClient.class).replace("throw new UnrecoverableException(failure.get());", "")
                .assertCaughtBy(ReplicaWriteProperties.class, "aReplicaThatCannotPersistAWriteExits");
    }

    @Test
    @Rejects("SRV-62")
    void waitaofConfirmsWhenTheFsyncBegins() {
        PlantedBug.in("aof.LogWriter").replace("unsafe++;", "unsafe++; safePlace = reached;")
                .assertCaughtBy(WaitProperties.class, "aReplyComesExactlyWhenItsPromiseHolds");
    }

    @Test
    @Rejects("SRV-62")
    void waitIgnoresTheClientsOffset() {
        PlantedBug.in(ServerReplication.class).replace("found.state().streamOffset()", "0L")
                .assertCaughtBy(WaitProperties.class, "aReplyComesExactlyWhenItsPromiseHolds");
    }

    @Test
    @Rejects("SRV-63")
    void aDisklessSnapshotIgnoresBackPressure() {
        PlantedBug.in(ReplicaSnapshotTarget.class).replace("replication.replicas().isReadyForSnapshot()", "true")
                .assertCaughtBy(BackPressureProperties.class, "aReplicaGetsOnePieceAtATimeAndMissesNothing");
    }
}
