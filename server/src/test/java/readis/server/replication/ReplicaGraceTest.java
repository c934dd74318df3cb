package readis.server.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.server.WireClient;

/// Shutdown of a master whose replica lags.
class ReplicaGraceTest {

    @TempDir
    private Path one;

    @TempDir
    private Path two;

    /// The replica sends no acknowledgements on its own.
    private ReplicaServer lateReplica(ReplicaServer master) {
        ReplicaServer replica = new ReplicaServer(two);
        replica.follow(master.port());
        replica.call("DEBUG PAUSE-CRON 1");
        master.call("SET greeting hello");
        return replica;
    }

    @Test
    void theEndWaitsForTheReplica() {
        try (ReplicaServer master = new ReplicaServer(one); ReplicaServer replica = lateReplica(master);
                WireClient administrator = WireClient.to(master.port())) {
            administrator.send(Request.of("SHUTDOWN", "NOSAVE"));
            await(() -> !master.info("shutdown_in_milliseconds").isEmpty());
            assertThat(master.info("blocked_clients")).isEqualTo("1");
            assertThat(master.info("connected_clients")).isEqualTo("2");
            replica.call("DEBUG PAUSE-CRON 0");
            assertThat(administrator.untilClosed()).isEmpty();
            assertThat(replica.call("GET greeting")).isEqualTo(Reply.bulk("hello"));
        }
    }

    @Test
    void whoWaitsHearsThatTheServerGoesOn() {
        try (ReplicaServer master = new ReplicaServer(one); ReplicaServer replica = lateReplica(master);
                WireClient administrator = WireClient.to(master.port()); WireClient writer = WireClient.to(master.port())) {
            assertThat(master.call("SHUTDOWN ABORT")).isEqualTo(Reply.error("ERR No shutdown in progress."));
            administrator.send(Request.of("SHUTDOWN"));
            await(() -> !master.info("shutdown_in_milliseconds").isEmpty());
            writer.send(Request.of("SET", "greeting", "again"));
            await(() -> master.info("blocked_clients").equals("2"));
            assertThat(master.call("SHUTDOWN ABORT")).isEqualTo(Reply.OK);
            assertThat(administrator.reply()).isEqualTo(Reply.error("ERR Errors trying to SHUTDOWN. Check logs."));
            assertThat(writer.reply()).isEqualTo(Reply.OK);
            replica.awaitEqual(master);
        }
    }

    @Test
    void nowDoesNotWaitForReplicas() {
        try (ReplicaServer master = new ReplicaServer(one); ReplicaServer replica = lateReplica(master);
                WireClient administrator = WireClient.to(master.port())) {
            administrator.send(Request.of("SHUTDOWN", "NOSAVE", "NOW"));
            assertThat(administrator.untilClosed()).isEmpty();
            assertThat(replica.info("role")).isEqualTo("slave");
        }
    }
}
