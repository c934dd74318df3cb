package readis.server.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.protocol.Reply;

/// A replica whose master sends corrupt snapshots.
class BrokenSnapshotTest {

    @TempDir
    private Path folder;

    /// Its data was flushed when the snapshot seemed complete. The old AOF is kept until a new data set has loaded.
    @Test
    void thePromotedReplicaWritesItsAofAgain() throws IOException {
        try (BrokenMaster master = new BrokenMaster();
                ReplicaServer replica = new ReplicaServer(folder, "--appendonly", "yes")) {
            replica.call("SET old x");
            replica.call("REPLICAOF 127.0.0.1 " + master.port());
            await(() -> replica.info("aof_enabled").equals("0") && replica.info("loading").equals("0"));
            assertThat(replica.call("DBSIZE")).isEqualTo(Reply.integer(0));
            replica.call("REPLICAOF NO ONE");
            assertThat(replica.info("aof_enabled")).isEqualTo("1");
            replica.call("SET new x");
            await(() -> replica.info("aof_rewrite_in_progress").equals("0"));
            assertThat(replica.call("DEBUG LOADAOF")).isEqualTo(Reply.OK);
            assertThat(replica.call("KEYS *").toString()).contains("new").doesNotContain("old");
        }
    }
}
