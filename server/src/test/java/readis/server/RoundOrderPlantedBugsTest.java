package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;
import readis.server.admin.ConsoleReplyProperties;

/// Other orders of the event loop's round, each caught by a property of [RoundOrderProperties] or [ConsoleReplyProperties].
@Tag("ci")
class RoundOrderPlantedBugsTest {

    private static final String WRITE_AOF = "housekeeping.beforeSleep();";

    /// Moves `call` in front of `next`.
    private static PlantedBug move(String type, String call, String next) {
        return PlantedBug.in(type).replace(call, "").replace(next, call + next);
    }

    @Test
    @Rejects("PER-20")
    void repliesAreSentBeforeTheAofIsWritten() {
        assertThat(move("ServerLoop", "connections.sendReplies();", WRITE_AOF)
                .reportOf("RoundOrderProperties#aCrashLosesNoAcknowledgedWrite"))
                .contains("The server acknowledged `INCRBY k1 7001`, but a crash", "writer1> INCRBY k1 7001")
                .doesNotContain("writer2");
    }

    @Test
    @Rejects("PER-20")
    void bufferedRequestsRunAfterTheAofIsWritten() {
        move("ServerLoop", "connections.runKept();", "rounds.written();")
                .assertCaughtBy(RoundOrderProperties.class, "aCrashLosesNoAcknowledgedWrite");
    }

    @Test
    @Rejects("PER-20")
    void pausedRequestsRunJustBeforeASnapshotCatchesUp() {
        move("ServerLoop", "housekeeping.resumeClients();", "pacing.catchUp();")
                .assertCaughtBy(RoundOrderProperties.class, "aCrashLosesNoAcknowledgedWrite");
    }

    @Test
    @Rejects("PER-20")
    void blockedClientsAreServedAfterTheAofIsWritten() {
        PlantedBug.in("server.Housekeeping").replace("control.unblocker().serve();", "")
                .replace("files::flush);", "files::flush); control.unblocker().serve();")
                .assertCaughtBy(RoundOrderProperties.class, "aCrashLosesNoAcknowledgedWrite");
    }

    @Test
    @Rejects("PER-20")
    void theConsoleIsAnsweredAtOnce() {
        PlantedBug.in("readis.server.client.Clients").replace("heldReplies.add(send);", "send.run();")
                .assertCaughtBy(ConsoleReplyProperties.class, "aCrashLosesNoWriteThatTheConsoleHasAcknowledged");
    }

    @Test
    @Rejects("SRV-24")
    void theReplyIsSentBeforeTheStream() {
        PlantedBug.in("ClientConnections").replace("attend(replica, replica::sendStream)", "{ }")
                .assertCaughtBy(RoundOrderProperties.class, "replicasAreSentAWriteBeforeItsReply");
    }

    @Test
    @Rejects("SRV-24")
    void onlyOnePieceOfTheStreamPrecedesTheReply() {
        PlantedBug.in("network.Connection").replace("long left = unsent.getAsLong();", "long left = 0;")
                .assertCaughtBy(RoundOrderProperties.class, "replicasAreSentAWriteBeforeItsReply");
    }

    @Test
    @Rejects("REP-11")
    void subsystemsWorkAfterTheAofIsWritten() {
        PlantedBug.in("server.Housekeeping").replace("subsystems.forEach(Subsystem::beforeSleep);", "")
                .replace("files::flush);", "files::flush); subsystems.forEach(Subsystem::beforeSleep);")
                .assertCaughtBy(RoundOrderProperties.class, "aCrashLosesNoWriteThatAReplicaHasAcknowledged");
    }

    @Test
    @Rejects("SRV-25")
    void repliesAreSentBeforeTheClusterStateIsSaved() {
        move("ServerLoop", "connections.sendReplies();", "server.cluster().module().flush();")
                .assertCaughtBy(RoundOrderProperties.class, "aCrashLosesNoAcknowledgedEpoch");
    }
}
