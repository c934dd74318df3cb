package limiter;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.kit.Task;
import readis.protocol.Reply;

@Task(5)
class RightsTest {

    @TempDir
    private Path folder;

    /// The shop may run LIMIT on login keys, but not GET or SET, with which it could reset its own count.
    @Test
    void aUserNeedsTheRightForLimitAndNoOther() {
        try (LimiterServer server = LimiterServer.start(folder)) {
            server.ask("ACL SETUSER shop on >secret ~login:* +limit");
            server.ask("AUTH shop secret");
            assertThat(server.ask(2, "LIMIT login:ann 2 60")).containsExactly(1, 0);
            assertThat(server.ask("LIMIT cart:1 2 60").toString()).contains("NOPERM");
        }
    }

    @Test
    void eachDatabaseHasItsOwnCounts() {
        try (LimiterServer server = LimiterServer.start(folder)) {
            server.ask("SELECT 1");
            server.ask("LIMIT login:ann 2 60");
            assertThat(server.ask("KEYS *")).as("the keys of database 1").isEqualTo(Reply.array(Reply.bulk("login:ann")));
            server.ask("SELECT 0");
            assertThat(server.ask(1, "LIMIT login:ann 2 60")).containsExactly(1);
        }
    }

    @Test
    void whatMayOnlyReadCannotCount() {
        try (LimiterServer server = LimiterServer.start(folder)) {
            server.ask("ACL SETUSER guest on >secret ~* +@read");
            server.ask("AUTH guest secret");
            assertThat(server.ask("LIMIT login:ann 2 60").toString()).contains("NOPERM");
        }
    }

    @Test
    void aKeyThatMayOnlyBeReadIsNotCounted() {
        try (LimiterServer server = LimiterServer.start(folder)) {
            server.ask("ACL SETUSER auditor on >secret %R~login:* +limit");
            server.ask("AUTH auditor secret");
            assertThat(server.ask("LIMIT login:ann 2 60").toString()).as("LIMIT with %R~login:*").contains("NOPERM");
        }
    }

    @Test
    void limitIsAWriteCommand() {
        try (LimiterServer server = LimiterServer.start(folder)) {
            server.ask("ACL SETUSER guest on >secret ~* +@all -@write");
            server.ask("AUTH guest secret");
            assertThat(server.ask("LIMIT login:ann 2 60").toString()).as("LIMIT with -@write").contains("NOPERM");
        }
    }
}
