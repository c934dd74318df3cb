package readis.storage.sorting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Permissions;
import readis.storage.TestDatabase;

/// Which keys SORT may reach. ACL and cluster routing see only those that the request names.
class SortAccessTest {

    private final TestDatabase database = new TestDatabase().given("RPUSH l 2 1");

    @Test
    void onlyAUserWhoMayReadEveryKeyMayFollowAPattern() {
        database.session().grant(new Permissions() {
            @Override
            public boolean mayRun(Command command, Request request) {
                return true;
            }

            @Override
            public boolean mayReadEveryKey(Request request) {
                return false;
            }
        });

        assertThat(Stream.of("SORT l BY nosort", "SORT l BY w*", "SORT_RO l GET #").map(database::text)).containsExactly(
                "[2 1]", "ERR BY option of SORT denied due to insufficient ACL permissions.",
                "ERR GET option of SORT denied due to insufficient ACL permissions.");
    }

    @Test
    void theDestinationFollowsTheLastStoreThatIsNoArgument() {
        assertThat(Stream.of("STORE a", "STORE a STORE b", "BY STORE ALPHA", "GET STORE ALPHA", "LIMIT 0 STORE ALPHA",
                "STORE")
                .map(options -> SortOptions.targetPosition(Request.of(("SORT l " + options).split(" ")))))
                .containsExactly(3, 5, -1, -1, -1, -1);
    }
}
