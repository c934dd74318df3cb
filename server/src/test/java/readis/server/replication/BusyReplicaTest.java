package readis.server.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.server.WireClient;

/// A script stays atomic on a replica, although the server reads its sockets once the script is slow.
class BusyReplicaTest {

    @TempDir
    private Path one;
    @TempDir
    private Path two;

    @Test
    void theMastersWritesWaitForTheScript() {
        try (ReplicaServer master = new ReplicaServer(one);
                ReplicaServer replica = new ReplicaServer(two, "--busy-reply-threshold", "1");
                WireClient script = WireClient.to(replica.port())) {
            replica.follow(master.port());
            master.call("WAIT 1 0");
            script.send(Request.of("EVAL", "while not redis.call('GET', 'k') do end return 'saw the write'", "0"));
            await(() -> replica.call("PING") instanceof Reply.Error);
            master.call("SET k v");
            assertThat(master.call("WAIT 1 200")).isEqualTo(Reply.integer(0));
            assertThat(replica.call("SCRIPT KILL")).isEqualTo(Reply.OK);
            assertThat(script.reply().toString()).contains("killed");
            assertThat(master.call("WAIT 1 0")).isEqualTo(Reply.integer(1));
            assertThat(replica.call("GET k")).isEqualTo(Reply.bulk("v"));
        }
    }
}
