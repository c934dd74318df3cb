package readis.namespaces;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.AllowedKeys;
import readis.protocol.command.Command;
import readis.protocol.command.Permissions;
import readis.protocol.command.Session;

/// A namespace's name gives a user no access that its ACL rules deny.
class RestrictedAccessTest {

    /// May run all commands but one, on the keys that match a regular expression.
    private record User(String deniedCommand, String keys) implements Permissions {
        @Override
        public boolean mayRun(Command command, Request request) {
            return !command.name().equals(deniedCommand);
        }

        @Override
        public boolean mayReadEveryKey(Request request) {
            return false;
        }

        @Override
        public AllowedKeys readableKeys(Request request) {
            return key -> key.toLatin1().matches(keys);
        }
    }

    private final NamespaceHarness server = new NamespaceHarness(new Namespaces());
    private final Session client = new Session(2, true);

    @BeforeEach
    void createANamespace() {
        List.of("NSCREATE shop", "NSUSE shop", "MSET a 1 b 2").forEach(server::ask);
    }

    @ParameterizedTest
    @CsvSource({"select, NSUSE shop", "select, NSKEYS shop", "select, NSDEL shop FLUSH", "scan, NSKEYS shop",
        "flushdb, NSDEL shop FLUSH"})
    void aCommandNeedsPermissionForWhatItDoes(String deniedCommand, String line) {
        client.grant(new User(deniedCommand, ".*"));

        assertThat(ask(line)).isEqualTo(NamespaceHarness.DENIED);
        assertThat(client.database()).isZero();
        assertNothingWasDeleted();
    }

    @Test
    void onlyReadableKeysAreListed() {
        client.grant(new User("none", "a"));

        assertThat(ask("NSKEYS shop")).isEqualTo(Reply.array(Reply.bulk("0"), Reply.array(Reply.bulk("a"))));
    }

    @Test
    void flushingNeedsPermissionForEveryKey() {
        client.grant(new User("none", "a"));
        assertThat(ReplyText.of(ask("NSDEL shop FLUSH"))).isEqualTo("NOPERM No permissions to access a key");
        assertNothingWasDeleted();

        client.grant(new User("none", "a|b"));
        assertThat(ask("NSDEL shop FLUSH")).isEqualTo(Reply.OK);
        assertThat(server.selected().size()).isZero();
    }

    @Test
    void aClientLeavesItsNamespaceWithItsUser() {
        Session tenant = server.userOf("shop");
        server.ask(tenant, Request.of("DBSIZE"));
        assertThat(tenant.isConfined()).isTrue();

        tenant.grant(Permissions.ALL);
        server.ask(tenant, Request.of("DBSIZE"));

        assertThat(tenant.isConfined()).isFalse();
    }

    private void assertNothingWasDeleted() {
        assertThat(server.ask("NAMESPACES")).isEqualTo(Reply.array(Reply.bulk("shop")));
        assertThat(server.selected().size()).isEqualTo(2);
    }

    private Reply ask(String line) {
        return server.ask(client, Request.of(line.split(" ", -1)));
    }
}
