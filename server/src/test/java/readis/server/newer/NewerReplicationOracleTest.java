package readis.server.newer;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.server.newer.Probes.ask;
import static readis.server.newer.Probes.catchUp;
import static readis.server.newer.Probes.data;
import static readis.server.newer.Probes.follow;
import static readis.server.newer.Probes.words;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import readis.server.Oracle;
import readis.server.ServerProcess;
import readis.server.TestServer;
import readis.server.WireClient;

/// Replication between Readis and the newer servers, in both directions.
@Tag("ci")
class NewerReplicationOracleTest {

    private static final int ROUNDS = 150;
    private static final int WRITES = 60;
    /// Arrays, vector sets, stream state that Readis lacks, commands that need a second master, and functions.
    private static final String NOT_GENERATED =
            "(?i)ar.*|v.*|xnack|xcfgset|xidmprecord|migrate|trimslots|sflush|cluster.*|function.*";

    @AutoClose
    private final TestServer server;
    @AutoClose
    private final WireClient readis;

    NewerReplicationOracleTest(@TempDir Path directory) {
        server = TestServer.startOnSystemClock("--dir", directory.toString());
        readis = server.connect();
    }

    /// The reference is a replica of the master's own kind, because Redis 8 fails to propagate a few changes, such as those
    /// of XDELEX DELREF for an entry that is already deleted.
    @ParameterizedTest
    @EnumSource
    void readisFollowsEveryWriteCommand(NewerServer kind) throws IOException {
        RandomWrites writes = new RandomWrites("strings", "streams", "hashes", "others");
        try (Oracle first = kind.start(); WireClient master = first.connect();
                Oracle second = kind.start(); WireClient reference = second.connect()) {
            // The finest timer, for the blocking commands that find no data.
            master.call("CONFIG SET hz 500");
            writes.next(WRITES).forEach(master::call);
            List.of("HSETEX ttl EX 9000 FIELDS 1 f v", "XGROUP CREATE stream g 0 MKSTREAM").forEach(master::call);
            List.of(readis, reference).forEach(replica -> follow(replica, first.port()));
            assertThat(data(readis)).isEqualTo(data(master));
            for (int round = 0; round < ROUNDS; round++) {
                List<String> lines = writes.next(WRITES);
                lines.forEach(master::call);
                List.of(readis, reference).forEach(replica -> catchUp(replica, master));
                assertThat(data(readis)).as("%s", lines).isEqualTo(data(reference));
            }
            assertThat(ask(readis, "INFO stats")).contains("unexpected_error_replies:0");
            String called = ask(master, "INFO commandstats");
            assertThat(words(master.call("ACL CAT write"))).filteredOn(name -> !name.matches(NOT_GENERATED))
                    .allMatch(name -> called.contains("cmdstat_" + name + ":"));
        }
    }

    @Test
    void aLostIdempotencyRecordShowsInInfoEvenInsideATransaction() {
        try (Oracle oracle = NewerServer.REDIS_8_8.start(); WireClient master = oracle.connect()) {
            follow(readis, oracle.port());
            List.of("MULTI", "XADD x IDMP p i * f v", "XADD x * f v", "EXEC").forEach(master::call);
            catchUp(readis, master);
            assertThat(ask(readis, "INFO")).contains("unexpected_error_replies:1", "last_unexpected_error_command:xadd");
            assertThat(readis.call("XRANGE x - +")).isEqualTo(master.call("XRANGE x - +"));
        }
    }

    @ParameterizedTest
    @CsvSource({"REDIS_8_8, ARSET a 0 v, arset",
        "VALKEY_9_1, GEOSEARCHSTORE d geo BYPOLYGON 3 0 0 3 0 0 3, geosearchstore"})
    void theReplicaStopsInsteadOfConfirmingAnUnknownWrite(NewerServer kind, String line, String name, @TempDir Path folder) {
        try (Oracle oracle = kind.start(); WireClient master = oracle.connect();
                ServerProcess replica = new ServerProcess(ServerProcess.Kind.READIS, folder)) {
            try (WireClient client = WireClient.to(replica.port())) {
                follow(client, oracle.port());
                master.call("GEOADD geo 1 1 a");
                catchUp(client, master);
            }
            List.of("MULTI", line, "SET k v", "EXEC").forEach(master::call);
            assertThat(ask(master, "WAIT 1 500")).isEqualTo("0");
            replica.await("it stops", () -> replica.log().contains("does not know the master's command '" + name + "'"));
        }
    }

    /// Without its RDB channel, Redis 8 has the same handshake as Redis 7.2.
    @ParameterizedTest
    @CsvSource({"REDIS_8_6, yes, no", "REDIS_8_8, yes, no", "REDIS_8_8, no, yes"})
    void redis8ReceivesFieldTtls(NewerServer kind, String channel, String assumed) throws IOException {
        try (Oracle oracle = kind.start("--repl-rdb-channel", channel); WireClient replica = oracle.connect()) {
            readis.call("CONFIG SET repl-assume-field-ttls " + assumed);
            readis.call("HSETEX before EX 9000 FIELDS 1 f v");
            follow(replica, server.port());
            assertThat(ask(readis, "HSETEX after EX 9000 FIELDS 1 f v")).isEqualTo("1");
            new RandomWrites("hashes").next(WRITES).forEach(readis::call);
            catchUp(replica, readis);
            assertThat(data(replica)).isEqualTo(data(readis));
        }
    }

    @Test
    void valkeyFollowsReadisButGetsNoFieldTtls() throws IOException {
        try (Oracle oracle = NewerServer.VALKEY_9_1.start(); WireClient replica = oracle.connect()) {
            RandomWrites writes = new RandomWrites("strings", "streams");
            readis.call("CONFIG SET repl-assume-field-ttls yes");
            writes.next(WRITES).forEach(readis::call);
            follow(replica, server.port());
            writes.next(WRITES).forEach(readis::call);
            assertThat(ask(readis, "HSETEX h FIELDS 1 f v EX 9000")).contains("may not support hash field TTLs");
            catchUp(replica, readis);
            assertThat(data(replica)).isEqualTo(data(readis));
        }
    }
}
