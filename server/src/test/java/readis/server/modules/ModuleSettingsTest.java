package readis.server.modules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.protocol.command.Directive;
import readis.seed.Seed;
import readis.server.Server;
import readis.server.SteppedServer;
import readis.server.config.Configuration;
import readis.server.config.ConfigurationLine;
import readis.storage.HandClock;

/// `module-dir` and `loadmodule`.
class ModuleSettingsTest {

    private final SteppedServer server = new SteppedServer();

    @TempDir
    private Path folder;

    @Test
    void theJarsOfAFolderAreLoadedInTheOrderOfTheirNames() throws IOException {
        ModuleJars.naming(folder.resolve("b.jar"), NotesModule.class);
        ModuleJars.naming(folder.resolve("a.jar"), ProbeModule.class);
        Files.writeString(folder.resolve("README"), "not a jar");

        server.set("module-dir", folder.toString());

        assertThat(server.connect().ask("MODULE LIST")).containsSubsequence("name=probe", "name=notes");
    }

    @Test
    void aMissingFolderIsRefused() {
        assertThatThrownBy(() -> server.set("module-dir", folder.resolve("missing").toString()))
                .hasMessageStartingWith("The folder cannot be read");
    }

    @Test
    void aRewriteQuotesArgumentsAndOmitsTheModulesOfTheFolder() throws IOException {
        Path jars = Files.createDirectory(folder.resolve("jars"));
        ModuleJars.naming(jars.resolve("notes.jar"), NotesModule.class);
        Path probe = ModuleJars.naming(folder.resolve("probe.jar"), ProbeModule.class);
        Configuration configuration = new Server(new HandClock(), Seed.random()).configuration();

        configuration.load(ConfigurationLine.ofArguments(
                List.of("--module-dir", jars.toString(), "--loadmodule", probe.toString(), "one", "two words")));

        assertThat(configuration.directives().stream().flatMap(setting -> setting.lines().stream()).map(Directive.Line::text)
                .filter(line -> line.startsWith("loadmodule"))).singleElement().asString().endsWith(" one \"two words\"");
    }
}
