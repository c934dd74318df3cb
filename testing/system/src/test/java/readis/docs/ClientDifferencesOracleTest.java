package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.server.WireClient;

/// The rows of `docs/manual/differences.md` on how clients are checked, counted and disconnected, shown on both servers.
@Tag("ci")
@Tag("slow")
class ClientDifferencesOracleTest extends OnBothServers {

    private static final int IDLE_CLIENTS = 12;

    ClientDifferencesOracleTest() {
        super("--enable-debug-command", "yes");
    }

    @Test
    void aMonitorIsRefusedKeysBeforeTheReplicaIsFoundStale() {
        differences.named("monitor-gates");
        assertThat(monitorsGetOnStaleReplica(toRedis)).contains("MASTERDOWN");
        assertThat(monitorsGetOnStaleReplica(toReadis)).contains("Replica can't interact with the keyspace");
    }

    /// No master can listen on port 0, so the link stays down.
    private static String monitorsGetOnStaleReplica(WireClient client) {
        for (String request : List.of("CONFIG SET replica-serve-stale-data no", "REPLICAOF 127.0.0.1 0", "MONITOR")) {
            assertThat(client.call(request)).as(request).isEqualTo(Reply.OK);
        }
        return client.call("GET k").toString();
    }

    /// Redis would not answer within the client's timeout if the pause applied.
    @Test
    void aPauseAppliesToAMonitor() {
        differences.named("monitor-gates");
        toRedis.call("MONITOR");
        toRedis.call("CLIENT PAUSE 3600000");
        assertThat(toRedis.call("PING")).isEqualTo(Reply.PONG);

        toReadis.call("MONITOR");
        long start = System.currentTimeMillis();
        toReadis.call("CLIENT PAUSE 200");
        assertThat(toReadis.call("PING")).isEqualTo(Reply.PONG);
        assertThat(System.currentTimeMillis() - start).isGreaterThanOrEqualTo(200);
    }

    @Test
    void aClientMustMatchEachRepeatedFilterOfKill() {
        differences.named("kill-filters");
        assertThat(killOwnIdWithTwoTypes(toRedis)).isEqualTo(Reply.integer(1));
        assertThat(killOwnIdWithTwoTypes(toReadis)).isEqualTo(Reply.integer(0));
    }

    private static Reply killOwnIdWithTwoTypes(WireClient client) {
        long id = ((Reply.Int) client.call("CLIENT ID")).value();
        return client.call("CLIENT KILL ID " + id + " SKIPME no TYPE pubsub TYPE normal");
    }

    @Test
    void aSilencedTransactionConfirmsNoSubscription() {
        differences.named("silenced-exec");
        String requests = "CLIENT REPLY OFF\r\nMULTI\r\nSUBSCRIBE news\r\nEXEC\r\nRESET\r\nQUIT\r\n";
        assertThat(answered(toRedis, requests)).isEqualTo("*3\r\n$9\r\nsubscribe\r\n$4\r\nnews\r\n:1\r\n+RESET\r\n+OK\r\n");
        assertThat(answered(toReadis, requests)).isEqualTo("+RESET\r\n+OK\r\n");
    }

    @Test
    void aForbiddenModuleCommandFailsOnlyInExec() {
        differences.named("module-refusal");
        String requests = "MULTI\r\nMODULE UNLOAD tags\r\nEXEC\r\nQUIT\r\n";
        assertThat(answered(toRedis, requests)).startsWith("+OK\r\n-ERR MODULE command not allowed").contains("-EXECABORT");
        assertThat(answered(toReadis, requests)).startsWith("+OK\r\n+QUEUED\r\n*1\r\n-ERR MODULE command not allowed");
    }

    @Test
    void aProtocolErrorIsNotCounted() {
        differences.named("error-counters");
        for (WireClient client : List.of(oracle.connect(), readis.connect())) {
            try (client) {
                assertThat(answered(client, "*x\r\n")).contains("Protocol error");
            }
        }
        assertThat(toRedis.call("INFO errorstats").toString()).contains("errorstat_ERR:count=1");
        assertThat(toReadis.call("INFO errorstats").toString()).doesNotContain("errorstat_ERR");
    }

    @Test
    void aScriptsErrorIsCountedUnderTheSameCode() {
        for (String error : List.of("Busy: later", "#7 failed", "Größe falsch", "A".repeat(30) + " x", "A".repeat(31) + " x",
                "ALONE", " x", "-MINUS x", "TWO\r\nLINES x")) {
            for (String script : List.of("return {err=ARGV[1]}", "return redis.error_reply(ARGV[1])")) {
                for (WireClient client : List.of(toRedis, toReadis)) {
                    client.call("CONFIG RESETSTAT");
                    client.call(Request.of("EVAL", script, "0", error));
                }
                assertThat(toReadis.call("INFO errorstats")).as("%s with '%s'", script, error)
                        .isEqualTo(toRedis.call("INFO errorstats"));
            }
        }
    }

    @Test
    void aLineBreakForgesNoFieldOfInfo() {
        differences.named("info-text");
        assertThat(infoWithForgedHost(toRedis, oracle.connect())).contains("ip=größe\r\nforged:1,");
        assertThat(infoWithForgedHost(toReadis, readis.connect())).contains("ip=größe  forged:1,");
    }

    private static String infoWithForgedHost(WireClient client, WireClient replica) {
        try (replica) {
            client.call("CONFIG SET repl-diskless-sync-delay 0");
            replica.call(Request.of("REPLCONF", "ip-address", "größe\r\nforged:1"));
            replica.call("PSYNC ? -1");
            return ((Reply.Bulk) client.call("INFO replication")).value().toString();
        }
    }

    @Test
    void anUnknownSubcommandCountsForItsContainer() {
        differences.named("error-counters");
        assertThat(toReadis.call("CONFIG NOTHING")).isEqualTo(toRedis.call("CONFIG NOTHING"));
        assertThat(toRedis.call("INFO commandstats").toString()).doesNotContain("cmdstat_config:");
        assertThat(toReadis.call("INFO commandstats").toString()).containsPattern("cmdstat_config:\\S*rejected_calls=1");
    }

    @Test
    void populatingAWatchedKeyAbortsNoTransaction() {
        differences.named("populate-watch");
        String requests = "WATCH w:0\r\nDEBUG POPULATE 1 w\r\nMULTI\r\nEXEC\r\nQUIT\r\n";
        assertThat(answered(toRedis, requests)).endsWith("*-1\r\n+OK\r\n");
        assertThat(answered(toReadis, requests)).endsWith("*0\r\n+OK\r\n");
    }

    @Test
    void noloopOmitsTheWritesOfAClientsOwnScript() {
        differences.named("noloop-script");
        assertThat(repliesAfterOwnScript(toRedis))
                .startsWith(new Reply.Push(List.of(Reply.bulk("invalidate"), Reply.array(Reply.bulk("k")))));
        assertThat(repliesAfterOwnScript(toReadis)).containsOnly(Reply.PONG);
    }

    /// The invalidation of BCAST is sent at the end of the event loop round, so it precedes the reply to the next request.
    private static List<Reply> repliesAfterOwnScript(WireClient client) {
        client.call("HELLO 3");
        assertThat(client.call("CLIENT TRACKING ON BCAST NOLOOP")).isEqualTo(Reply.OK);
        assertThat(client.call(Request.of("EVAL", "return redis.call('SET', KEYS[1], 1)", "1", "k"))).isEqualTo(Reply.OK);
        return List.of(client.call("PING"), client.call("PING"));
    }

    @Test
    void idleClientsFitIntoTheSmallestMemoryLimit() {
        differences.named("idle-client-memory");
        assertThat(statsWithIdleClients(toRedis, oracle::connect)).containsPattern("evicted_clients:[1-9]");
        assertThat(statsWithIdleClients(toReadis, readis::connect)).contains("evicted_clients:0");
    }

    private static String statsWithIdleClients(WireClient operator, Supplier<WireClient> connect) {
        List<WireClient> clients = Stream.generate(connect).limit(IDLE_CLIENTS).toList();
        try {
            clients.forEach(client -> client.call("PING"));
            operator.call("CLIENT NO-EVICT ON");
            assertThat(operator.call("CONFIG SET maxmemory-clients 1")).isEqualTo(Reply.OK);
            return operator.call("INFO stats").toString();
        } finally {
            clients.forEach(WireClient::close);
        }
    }
}
