package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.server.modules.ModuleJars;
import readis.server.modules.NotesModule;

class ModuleStatisticsTest {

    /// The number of an unloaded command is reused, and its statistics are stored under that number.
    @Test
    void aLoadedCommandDoesNotInheritTheCallsOfAnUnloadedOne(@TempDir Path folder) {
        Path jar = ModuleJars.naming(folder.resolve("notes.jar"), NotesModule.class);
        try (TestServer server = TestServer.start("--enable-module-command", "yes"); WireClient client = server.connect()) {
            assertThat(client.call("MODULE LOAD " + jar + " get")).isEqualTo(Reply.OK);
            client.call("MYNOTES");
            assertThat(ReplyText.of(client.call("INFO commandstats"))).contains("cmdstat_mynotes:calls=1,");

            assertThat(client.call("MODULE UNLOAD notes")).isEqualTo(Reply.OK);
            assertThat(client.call("MODULE LOAD " + jar + " get")).isEqualTo(Reply.OK);

            assertThat(ReplyText.of(client.call("INFO commandstats"))).doesNotContain("cmdstat_mynotes");
        }
    }
}
