package readis.server.cluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;

/// Bugs in the real source, each caught by a property.
@Tag("ci")
class ClusterAdapterPlantedBugsTest {

    @Test
    void aFullPoolClosesItsNewestConnection() {
        PlantedBug.in(SocketMigrationPool.class).replace("pollFirstEntry()", "pollLastEntry()")
                .assertCaughtBy(MigrationPoolProperties.class, "theMostRecentConnectionsAreReusedAndAllOthersClosed");
    }

    @Test
    void anIdleConnectionIsDroppedButNotClosed() {
        PlantedBug.in(SocketMigrationPool.class).replace("if (isIdle) {", "if (false) {")
                .assertCaughtBy(MigrationPoolProperties.class, "theMostRecentConnectionsAreReusedAndAllOthersClosed");
    }
}
