package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.protocol.command.CommandFlag.WRITE;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Session;
import readis.seed.Seed;
import readis.server.InMemoryServer;
import readis.server.InMemoryServers;
import readis.server.modules.ModuleJars;
import readis.server.process.ServerMode;
import readis.storage.modules.LoadableModule;
import readis.storage.modules.ModuleContext;
import readis.storage.modules.ModuleIdentity;

/// No gate refuses what a module runs while its own command is replayed.
class ModuleReplayTest {

    private final InMemoryServers world = new InMemoryServers(Seed.random().nextLong());

    public static final class Probe implements LoadableModule {

        private ModuleContext server;

        @Override
        public ModuleIdentity identity() {
            return new ModuleIdentity("probe", 1, API_VERSION);
        }

        @Override
        public void load(ModuleContext context, List<Bytes> arguments) {
            server = context;
        }

        @Override
        public List<Command> commands() {
            return List.of(Command.named("probe.write").flags(WRITE)
                    .runs((_, _) -> server.run(new Session(0, true), Request.of("SET", "written", "v"))));
        }
    }

    @Test
    void aModuleMayCallCommandsWhileItsOwnIsReplayed(@TempDir Path folder) {
        String loadProbe = "loadmodule " + ModuleJars.naming(folder.resolve("probe.jar"), Probe.class);
        InMemoryServer writer = world.start("192.0.2.1", "appendonly yes");
        world.runFor(Duration.ofSeconds(1));
        writer.kill();
        Path aof = writer.disk().contents().keySet().stream().filter(file -> file.toString().endsWith("incr.aof"))
                .findFirst().orElseThrow();
        writer.disk().put(aof, Bytes.of("*1\r\n$11\r\nPROBE.WRITE\r\n").toArray());

        InMemoryServer reader = world.start(ServerMode.STANDALONE, "192.0.2.1", writer.disk(),
                List.of("appendonly yes", "min-replicas-to-write 1", loadProbe));

        world.runUntil(() -> reader.text("INFO persistence").contains("\nloading:0"));
        assertThat(reader.call("GET written")).isEqualTo(Reply.bulk("v"));
    }
}
