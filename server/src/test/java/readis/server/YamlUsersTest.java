package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Bytes;
import readis.server.config.ConfigurationLine;

/// CONFIG REWRITE of a YAML file keeps users, and leaves `requirepass` in charge of the default user.
class YamlUsersTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"''", "secret"})
    void usersSurviveARewrite(String password) throws IOException {
        Path file = Files.writeString(folder.resolve("readis.yaml"), """
                requirepass: %s
                user: [ann, on, '>a b', '+@all']
                rename-command: [FLUSHALL, ''] # too dangerous
                user: [bob, on, '>b']
                """.formatted(password));
        load(file, "--user", "eve", "on", ">e").configuration().rewrite();
        String rewritten = Files.readString(file);
        assertThat(rewritten).contains("[FLUSHALL, ''] # too dangerous").doesNotContain("[default");
        Server restarted = load(file);
        assertThat(Stream.of("ann", "bob", "eve").map(Bytes::of)).allMatch(restarted.security()::isActive)
                .allMatch(restarted.security()::hasPassword);
        restarted.configuration().rewrite();
        assertThat(file).hasContent(rewritten);
    }

    private static Server load(Path file, String... arguments) {
        Server server = new Server(InstantSource.system(), new Random(1));
        server.configuration().readFrom(file);
        server.configuration().load(ConfigurationLine.ofFile(file));
        server.configuration().load(ConfigurationLine.ofArguments(List.of(arguments)));
        server.security().start();
        return server;
    }
}
