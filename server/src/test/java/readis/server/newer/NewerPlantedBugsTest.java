package readis.server.newer;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.server.Oracle;

/// The random comparisons with Redis 8 catch bugs in the real code.
@Tag("long")
class NewerPlantedBugsTest {

    @Test
    void aForgottenAcknowledgementMakesTheReplicaDiverge() {
        Assumptions.assumeTrue(Oracle.isThere());
        PlantedBug.in("EntryRemoval").replace("propagate(Bytes.of(\"XACK\"), key, group, id.bytes());", "")
                .assertCaughtBy(NewerCommandsOracleTest.class, "redis72ReplaysTheEffects");
    }

    @Test
    void deletingUnreadEntriesChangesTheReplies() {
        NewerServer.REDIS_8_8.start().close();
        PlantedBug.in("EntryRemoval").replace("id.isAfter(group.lastDelivered())", "false")
                .assertCaughtBy(NewerCommandsOracleTest.class, "repliesAndDataMatch");
    }
}
