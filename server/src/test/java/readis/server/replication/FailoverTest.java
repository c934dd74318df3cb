package readis.server.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.server.WireClient;

/// FAILOVER, as an operator and the clients of both servers see it.
class FailoverTest {

    @TempDir
    private Path one;

    @TempDir
    private Path two;

    private static void awaitRole(ReplicaServer server, String role) {
        server.awaitInfo("master_failover_state", "no-failover");
        server.awaitInfo("role", role);
    }

    @Test
    @Law("REP-8")
    void masterAndReplicaChangeTheirRoles() {
        try (ReplicaServer master = new ReplicaServer(one); ReplicaServer replica = new ReplicaServer(two)) {
            replica.follow(master.port());
            master.call("SET greeting hello");
            assertThat(master.call("FAILOVER")).isEqualTo(Reply.OK);
            awaitRole(replica, "master");
            awaitRole(master, "slave");
            master.awaitInfo("master_link_status", "up");
            assertThat(replica.call("GET greeting")).isEqualTo(Reply.bulk("hello"));
            assertThat(replica.info("sync_partial_ok")).isEqualTo("1");
            // A replica accepts PUBLISH, but would hold it if its write pause had not ended.
            assertThat(master.call("PUBLISH news hello")).isEqualTo(Reply.integer(0));
            replica.call("SET greeting again");
            master.awaitEqual(replica);
            assertThat(master.call("SET greeting no").toString()).contains("READONLY");
        }
    }

    /// Both keep their roles, and the paused write is applied.
    @Test
    @Law("REP-8")
    void writesWaitUntilAFailoverIsGivenUp() {
        try (ReplicaServer master = new ReplicaServer(one); ReplicaServer replica = new ReplicaServer(two);
                WireClient writer = WireClient.to(master.port())) {
            replica.follow(master.port());
            replica.call("DEBUG PAUSE-CRON 1");
            master.call("SET greeting hello");
            assertThat(master.call("FAILOVER TIMEOUT 60000")).isEqualTo(Reply.OK);
            assertThat(master.info("master_failover_state")).isEqualTo("waiting-for-sync");
            writer.send(Request.of("SET", "greeting", "again"));
            await(() -> "the master holds or applies the write",
                    () -> master.info("blocked_clients").equals("1")
                            || master.call("GET greeting").equals(Reply.bulk("again")));
            assertThat(master.call("GET greeting")).as("the value while FAILOVER must hold the write SET greeting again")
                    .isEqualTo(Reply.bulk("hello"));
            assertThat(master.call("REPLICAOF NO ONE"))
                    .isEqualTo(Reply.error("ERR REPLICAOF not allowed while failing over."));
            assertThat(master.call("FAILOVER")).isEqualTo(Reply.error("ERR FAILOVER already in progress."));
            assertThat(master.call("FAILOVER ABORT")).isEqualTo(Reply.OK);
            assertThat(writer.reply()).isEqualTo(Reply.OK);
            assertThat(master.info("role")).isEqualTo("master");
            master.awaitEqual(replica);
        }
    }

    /// The user of the master may not run PSYNC there.
    @Test
    void aTargetThatRefusesLeavesEverythingAsItWas() {
        try (ReplicaServer master = new ReplicaServer(one); ReplicaServer replica = new ReplicaServer(two)) {
            replica.follow(master.port());
            replica.call("ACL SETUSER default -psync");
            assertThat(master.call("FAILOVER TO 127.0.0.1 " + replica.port())).isEqualTo(Reply.OK);
            awaitRole(master, "master");
            master.call("SET greeting hello");
            master.awaitEqual(replica);
            assertThat(replica.info("role")).isEqualTo("slave");
        }
    }
}
