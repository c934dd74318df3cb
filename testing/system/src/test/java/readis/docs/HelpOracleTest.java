package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// Each HELP text of a standalone server is Redis's, unless `docs/manual/differences.md` lists it.
///
/// The other comparisons leave these texts out, so that a new line fails only here, with the remedy.
class HelpOracleTest extends OnBothServers {

    @TestFactory
    Stream<DynamicTest> eachHelpTextMatchesOrIsListed() {
        return readis.server().table().all().filter(command -> command.fullName().endsWith("|help") && !oracleLacks(command))
                .map(Differences::asOnThePage).filter(request -> !differences.named("help-lists").names().contains(request))
                .map(request -> DynamicTest.dynamicTest(request, () -> compare(request)));
    }

    private void compare(String request) {
        assertThat(toReadis.call(request))
                .as("if you changed the text on purpose, add %s to the row help-lists of docs/manual/differences.md",
                        request)
                .isEqualTo(toRedis.call(request));
    }
}
