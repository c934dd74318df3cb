package readis.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.persistence.LosingDisk;
import readis.server.InMemoryServer;
import readis.server.TestWorld;
import readis.server.modules.ModuleJars;
import readis.server.modules.NotesModule;

class ModuleMessageTest {

    @Test
    void aModulesMessageReachesTheSameModuleOnAnotherNode(@TempDir Path folder) {
        TestWorld world = new TestWorld();
        world.arguments.addAll(
                List.of("--loadmodule", ModuleJars.naming(folder.resolve("notes.jar"), NotesModule.class).toString()));
        InMemoryServer sender = world.node("192.0.2.1", new LosingDisk());
        InMemoryServer receiver = world.node("192.0.2.2", new LosingDisk());
        TestWorld.assertOk(sender, "CLUSTER MEET 192.0.2.2 6379");
        world.run(1500);

        TestWorld.assertOk(sender, "TELLNODES onwards");
        world.run(200);

        assertThat(receiver.text("MOTTO")).isEqualTo("onwards");
    }
}
