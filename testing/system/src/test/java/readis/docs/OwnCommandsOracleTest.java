package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.docs.OwnCommandsAclProperties.TEMPLATES;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.laws.PlantedBug;

/// Checks that `OwnCommandsAclProperties` is complete, and that it catches the bugs it is there for.
@Tag("ci")
class OwnCommandsOracleTest extends OnBothServers {

    /// One request is enough for a new container. A new subcommand of one of Redis's containers needs its own.
    @Test
    void everyCommandThatRedisLacksIsChecked() {
        differences.named("bundled-modules");
        Stream<String> added = readis.server().table().commands().stream()
                .flatMap(command -> oracleLacks(command) ? Stream.of(command) : command.subcommands().stream())
                .filter(this::oracleLacks).map(command -> command.fullName().replace('|', ' '));
        assertThat(added.filter(name -> TEMPLATES.stream().noneMatch(request -> (request + " ").startsWith(name + " "))))
                .as("add a request for each, in lower case, to TEMPLATES in OwnCommandsAclProperties.java").isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            tagging.Invalidation; writable.contains(key) &&; ''
            NamespaceCommands; new NamespaceAccess(server, session, namespace).check(); namespace.name()
            RequestTrace; .filter(filter::showsKey); ''
            """)
    void aMissingCheckIsCaught(String type, String check, String replacement) {
        PlantedBug.in(type).replace(check, replacement)
                .assertCaughtBy(OwnCommandsAclProperties.class, "noCommandReachesAForbiddenKey");
    }
}
