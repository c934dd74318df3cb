package readis.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import readis.protocol.command.Directive;
import readis.seed.Seed;
import readis.server.Server;
import readis.storage.HandClock;

/// A `redis.conf` as it comes with Redis is taken as it is.
class RedisConfTest {

    /// `.ci/run` unpacks Debian's file. The one in /etc is not used, since its owner may have changed it.
    @Test
    @Tag("ci")
    @EnabledIfSystemProperty(named = "redis.conf", matches = ".+")
    void usage(@TempDir Path folder) throws IOException {
        // Only the installed package has these folders.
        String text = Files.readString(Path.of(System.getProperty("redis.conf")))
                .replaceAll("(/var/log|/var/lib|/run)/redis(?=/|\n)", folder.toString());
        Configuration configuration = configurationOf(Files.writeString(folder.resolve("redis.conf"), text));
        assertThat(configuration.named("bind").orElseThrow().text()).isEqualTo("127.0.0.1 -::1");
        assertThat(configuration.named("daemonize").orElseThrow().text()).isEqualTo("yes");
    }

    @Test
    void everyDirectiveMayStateItsDefault() throws Exception {
        Path file = Path.of(RedisConfTest.class.getResource("/redis-7.2-defaults.conf").toURI());
        Configuration configuration = configurationOf(file);
        assertThat(Files.readAllLines(file)).hasSizeGreaterThan(190);
        assertThat(configuration.directives()).filteredOn(directive -> !directive.isDefault()).extracting(Directive::name)
                .containsExactlyInAnyOrder("bind", "dir");
    }

    private static Configuration configurationOf(Path file) {
        Configuration configuration = new Server(new HandClock(), Seed.random()).configuration();
        configuration.load(ConfigurationLine.ofFile(file));
        return configuration;
    }

    /// Settings of several words may have none.
    @Test
    void aLineMayBeANameAlone() {
        Server server = new Server(new HandClock(), Seed.random());
        server.configuration().load(List.of(new ConfigurationLine("", "save", "save", List.of())));
        assertThat(server.configuration().named("save").orElseThrow().text()).isEmpty();
    }
}
