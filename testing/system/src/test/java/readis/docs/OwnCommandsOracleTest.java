package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.laws.PlantedBug;
import readis.protocol.Reply;
import readis.server.Oracle;
import readis.server.TestServer;
import readis.server.WireClient;

/// Checks that `OwnCommandsAclProperties` is complete, and that it catches the bugs it is there for.
@Tag("ci")
class OwnCommandsOracleTest {

    @Test
    void everyCommandThatRedisLacksIsChecked() {
        try (Oracle oracle = Oracle.start(); WireClient redis = oracle.connect();
                TestServer server = TestServer.start(); WireClient readis = server.connect()) {
            Differences.read(Repository.here()).named("bundled-modules");
            List<String> shared = commands(redis);
            List<String> added = commands(readis).stream().filter(name -> !shared.contains(name)).toList();
            List<String> checked = OwnCommandsAclProperties.TEMPLATES.stream().map(line -> line.replaceFirst(" .*", ""))
                    .toList();
            assertThat(added).filteredOn(name -> !checked.contains(name)).as("add a request for each of these commands, "
                    + "with its name in lower case, to TEMPLATES in OwnCommandsAclProperties.java").isEmpty();
        }
    }

    private static List<String> commands(WireClient client) {
        return ((Reply.Array) client.call("COMMAND LIST")).items().stream()
                .map(name -> ((Reply.Bulk) name).value().toString().replaceFirst("\\|.*", "")).toList();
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
