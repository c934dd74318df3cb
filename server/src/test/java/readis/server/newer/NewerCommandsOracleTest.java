package readis.server.newer;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.server.newer.Probes.ask;
import static readis.server.newer.Probes.catchUp;
import static readis.server.newer.Probes.data;
import static readis.server.newer.Probes.follow;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Reply;
import readis.protocol.command.Command;
import readis.server.Oracle;
import readis.server.TestServer;
import readis.server.WireClient;

/// Commands newer than 7.2 have the replies and flags of Redis 8.8 or Valkey, and Redis 7.2 can replay their effects.
@Tag("ci")
class NewerCommandsOracleTest {

    private static final int ROUNDS = 80;
    private static final int WRITES = 40;
    /// The position of the flags in a reply of COMMAND INFO.
    private static final int FLAGS_FIELD = 2;
    /// The row `field-expiry-oom` of `docs/manual/differences.md`.
    private static final Set<String> KEEP_DENYOOM = Set.of("hexpire", "hpexpire", "hexpireat", "hpexpireat");

    @AutoClose
    private final TestServer server = TestServer.startOnSystemClock();
    @AutoClose
    private final WireClient readis = server.connect();

    @ParameterizedTest
    @ValueSource(strings = {"strings", "streams", "hashes"})
    void repliesAndDataMatch(String section) throws IOException {
        RandomWrites writes = new RandomWrites(section);
        try (Oracle oracle = NewerServer.REDIS_8_8.start(); WireClient redis = oracle.connect()) {
            for (int round = 0; round < ROUNDS; round++) {
                List<String> lines = writes.next(WRITES);
                for (String line : lines) {
                    assertThat(readis.call(line)).as("%s in %s", line, lines).isEqualTo(redis.call(line));
                }
                assertThat(data(readis)).as("%s", lines).isEqualTo(data(redis));
                List.of(readis, redis).forEach(client -> client.call("FLUSHALL"));
            }
        }
    }

    @Test
    void commandsOfNewerRedisHaveItsFlags() {
        compareFlags(NewerServer.REDIS_8_8, "(7\\.4|8)\\..*");
    }

    @Test
    void commandsOfValkeyHaveItsFlags() {
        compareFlags(NewerServer.VALKEY_9_1, "9\\..*");
    }

    /// No reply shows a missing flag, such as DENYOOM, until a gate should have refused the command.
    private void compareFlags(NewerServer newer, String sincePattern) {
        List<String> names = server.server().table().all().filter(command -> command.since().matches(sincePattern))
                .map(Command::fullName).toList();
        try (Oracle oracle = newer.start(); WireClient original = oracle.connect()) {
            assertThat(names).isNotEmpty().allSatisfy(name -> assertThat(flags(readis, name))
                    .as("the flags of %s, compared with %s", name, newer)
                    .containsExactlyInAnyOrderElementsOf(expectedFlags(original, name)));
        }
    }

    private static List<Reply> expectedFlags(WireClient original, String name) {
        List<Reply> flags = new ArrayList<>(flags(original, name));
        if (KEEP_DENYOOM.contains(name)) {
            flags.add(Reply.simple("denyoom"));
        }
        return flags;
    }

    private static List<Reply> flags(WireClient client, String name) {
        Reply info = ((Reply.Array) client.call("COMMAND INFO " + name)).items().getFirst();
        assertThat(info).as("%s is unknown to the server of the version in its row's since", name).isNotEqualTo(Reply.NULL);
        return ((Reply.Array) ((Reply.Array) info).items().get(FLAGS_FIELD)).items();
    }

    @Test
    void entriesReadAndSortFollowRedis72() {
        try (Oracle oracle = NewerServer.REDIS_8_8.start(); WireClient redis = oracle.connect()) {
            for (WireClient client : List.of(redis, readis)) {
                List.of("XADD s 1 f v", "XGROUP CREATE s g 0 ENTRIESREAD 5", "RPUSH list \"\"").forEach(client::call);
            }
            assertThat(ask(redis, "XINFO GROUPS s")).contains("entries-read 1");
            assertThat(ask(readis, "XINFO GROUPS s")).contains("entries-read 5");
            assertThat(ask(redis, "SORT list STORE sorted")).startsWith("ERR");
            assertThat(ask(readis, "SORT list STORE sorted")).isEqualTo("1");
        }
    }

    @Test
    void redis72ReplaysTheEffects() throws IOException {
        RandomWrites writes = new RandomWrites("strings", "streams");
        try (Oracle oracle = Oracle.start(); WireClient replica = oracle.connect()) {
            follow(replica, server.port());
            for (int round = 0; round < ROUNDS; round++) {
                List<String> lines = writes.next(2 * WRITES);
                lines.forEach(readis::call);
                catchUp(replica, readis);
                assertThat(data(replica)).as("%s", lines).isEqualTo(data(readis));
                readis.call("FLUSHALL");
            }
            assertThat(ask(replica, "INFO stats")).contains("unexpected_error_replies:0");
        }
    }

    /// XXH3 has separate code for several ranges of lengths, and APPEND leaves spare capacity that must not be hashed.
    @Test
    void digestsMatchAtEveryLength() {
        try (Oracle oracle = NewerServer.REDIS_8_8.start(); WireClient redis = oracle.connect()) {
            for (int length = 0; length < 1100; length++) {
                for (String line : List.of("DIGEST k", length == 0 ? "SET k ''" : "APPEND k " + length % 7)) {
                    assertThat(readis.call(line)).isEqualTo(redis.call(line));
                }
            }
        }
    }

    @Test
    void valkeysOwnNamesReplyAsInValkey() {
        try (Oracle oracle = NewerServer.VALKEY_9_1.start(); WireClient valkey = oracle.connect()) {
            for (String line : List.of("SET k 1", "DELIFEQ k 2", "DELIFEQ k 1", "DELIFEQ k 1", "RPUSH k 1", "DELIFEQ k 1",
                    "CONFIG GET cluster-databases", "CONFIG SET primaryauth pw", "CONFIG GET masterauth",
                    "CONFIG GET primaryauth", "ACL SETUSER u alldbs", "CLIENT KILL MAXAGE 0", "CLIENT KILL MAXAGE x",
                    "EVAL \"return {server == redis, server.call('LLEN', 'k')}\" 0",
                    "FUNCTION LOAD \"#!lua name=l\\nserver.register_function('f', function() return server.LOG_DEBUG end)\"",
                    "FCALL f 0")) {
                assertThat(readis.call(line)).as(line).isEqualTo(valkey.call(line));
            }
        }
    }
}
