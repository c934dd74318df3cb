package readis.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.protocol.Reply;
import readis.server.TestServer;
import readis.server.WireClient;

class ClaimedSnapshotTest {

    @Test
    void configSetCannotMoveAClaimToTheSnapshotOfAnotherServer(@TempDir Path folder) {
        try (TestServer first = start(folder, "first.rdb"); WireClient owner = first.connect();
                TestServer second = start(folder, "second.rdb"); WireClient client = second.connect()) {
            owner.call("PING");

            assertThat(client.call("CONFIG SET dbfilename first.rdb").toString()).contains("CONFIG SET failed", "first.rdb");
            assertThat(client.call("CONFIG SET dbfilename third.rdb")).isEqualTo(Reply.OK);
            assertThat(owner.call("CONFIG SET dbfilename second.rdb")).isEqualTo(Reply.OK);
        }
    }

    private static TestServer start(Path folder, String name) {
        return TestServer.start("--dir", folder.toString(), "--dbfilename", name, "--save", "3600 1",
                "--enable-protected-configs", "yes");
    }
}
