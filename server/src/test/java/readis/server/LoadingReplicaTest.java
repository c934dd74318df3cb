package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.server.process.ServerMode;

/// A server becomes a replica when its data is loaded, which is outside any command.
class LoadingReplicaTest {

    @Test
    @Law("SRV-23")
    void noWriteSlipsInBetweenLoadingAndReplicating() {
        InMemoryServers servers = new InMemoryServers(1);
        InMemoryServer master = servers.start("192.0.2.1");
        master.call("DEBUG POPULATE 20");
        master.call("SAVE");
        master.kill();
        InMemoryServer replica = servers.start(ServerMode.STANDALONE, "192.0.2.2", master.disk().kill(),
                List.of("replicaof 192.0.2.1 6379", "key-load-delay 2000"));
        assertThat(Stream.generate(() -> errorCode(replica.call("SET k v"))).limit(100).distinct())
                .containsExactly("LOADING", "READONLY");
    }

    private static String errorCode(Reply reply) {
        return reply instanceof Reply.Error error ? error.text().toLatin1().split(" ", 2)[0] : "accepted";
    }
}
