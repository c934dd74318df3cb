package readis.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.protocol.Reply;
import readis.server.TestServer;
import readis.server.WireClient;

/// A restarted replica keeps keys that expired while it was down, because its master's next commands may refer to them.
class ExpiredKeysOfReplicasTest {

    @TempDir
    private Path folder;

    @Test
    void onlyAMasterForgetsThemWhenItLoads() {
        try (TestServer server = start("--enable-debug-command", "yes"); WireClient client = server.connect()) {
            client.call("DEBUG SET-ACTIVE-EXPIRE 0");
            client.call("SET ann 1 PX 1");
            assertThat(client.call("SAVE")).isEqualTo(Reply.OK);
        }
        assertThat(sizeAfterStart("--replicaof", "127.0.0.1", "1")).isEqualTo(Reply.integer(1));
        assertThat(sizeAfterStart()).isEqualTo(Reply.integer(0));
    }

    private TestServer start(String... settings) {
        String[] all = new String[settings.length + 2];
        System.arraycopy(settings, 0, all, 2, settings.length);
        all[0] = "--dir";
        all[1] = folder.toString();
        return TestServer.startOnSystemClock(all);
    }

    private Reply sizeAfterStart(String... settings) {
        try (TestServer server = start(settings); WireClient client = server.connect()) {
            return client.call("DBSIZE");
        }
    }
}
