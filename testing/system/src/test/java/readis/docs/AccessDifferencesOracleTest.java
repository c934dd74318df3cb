package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.server.WireClient;

/// The rows of `docs/manual/differences.md` on ACLs and on which keys a command sees, shown on both servers.
@Tag("ci")
@Tag("slow")
class AccessDifferencesOracleTest extends OnBothServers {

    AccessDifferencesOracleTest() {
        super("--appendonly", "yes", "--enable-debug-command", "yes");
    }

    @Test
    void aLoggedTransactionIsReplayedWhateverTheDefaultUserMayDo() {
        differences.named("replay-permissions");
        sendToBoth("SET a 1", "MULTI", "SET b 1", "SET c 1", "EXEC", "ACL SETUSER default -set", "DEBUG LOADAOF");
        assertReplies("EXISTS a b c", Reply.integer(1), Reply.integer(3));
    }

    @Test
    void theSlowLogHidesTheNamesOfDeletedUsers() {
        differences.named("deluser-redacted");
        sendToBoth("CONFIG SET slowlog-log-slower-than 0", "ACL DELUSER alice");
        assertThat(toRedis.call("SLOWLOG GET 1").toString()).contains("alice");
        assertThat(toReadis.call("SLOWLOG GET 1").toString()).contains("(redacted)").doesNotContain("alice");
    }

    @Test
    void theSlowLogIsTrimmedAtItsNextEntry() {
        differences.named("slowlog-trim");
        sendToBoth("CONFIG SET slowlog-log-slower-than 0", "SLOWLOG RESET", "PING", "PING",
                "CONFIG SET slowlog-log-slower-than 60000000 slowlog-max-len 1");
        assertReplies("SLOWLOG LEN", Reply.integer(1), Reply.integer(3));
        sendToBoth("CONFIG SET slowlog-log-slower-than 0");
        assertReplies("SLOWLOG LEN", Reply.integer(1), Reply.integer(1));
    }

    @Test
    void anExpiredKeyHasNoMemoryUsage() {
        differences.named("expired-usage");
        sendToBoth("DEBUG SET-ACTIVE-EXPIRE 0", "SET k v PX 1");
        for (WireClient client : List.of(toRedis, toReadis)) {
            await(() -> client.call("KEYS *").equals(Reply.array()));
        }
        assertThat(toRedis.call("MEMORY USAGE k")).isInstanceOf(Reply.Int.class);
        assertThat(toReadis.call("MEMORY USAGE k")).isEqualTo(Reply.NULL);
        assertReplies("DBSIZE", Reply.integer(1), Reply.integer(0));
    }

    @Test
    void starsMatchAnEmptyName() {
        differences.named("empty-name");
        List.of(toRedis, toReadis).forEach(client -> client.call(Request.of("SET", "", "v")));
        assertReplies("KEYS **", Reply.array(), Reply.array(Reply.bulk("")));
    }

    private void sendToBoth(String... requests) {
        for (String request : requests) {
            assertThat(toReadis.call(request)).as(request).isEqualTo(toRedis.call(request));
        }
    }

    private void assertReplies(String request, Reply ofRedis, Reply ofReadis) {
        assertThat(toRedis.call(request)).as("Redis").isEqualTo(ofRedis);
        assertThat(toReadis.call(request)).as("Readis").isEqualTo(ofReadis);
    }
}
