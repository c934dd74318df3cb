package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.server.process.ServerMode;

/// Settings that must treat the links between servers differently from ordinary clients.
class SettingsInRolesTest {

    private final InMemoryServers world = new InMemoryServers(1);

    /// The result is read from the replica's AOF, because any client command would itself trigger eviction.
    @ParameterizedTest
    @CsvSource({"no,allkeys-random,true", "yes,allkeys-random,false", "no,noeviction,false"})
    void aReplicaEvictsAsWritesArriveButNeverRejectsThem(String ignores, String policy, boolean evicts) {
        InMemoryServer master = world.start("192.0.2.1");
        InMemoryServer replica = world.start("192.0.2.2", "replicaof 192.0.2.1 6379", "appendonly yes", "maxmemory 1mb",
                "replica-ignore-maxmemory " + ignores, "maxmemory-policy " + policy);
        world.runFor(Duration.ofSeconds(3));
        IntStream.range(0, 30).forEach(i -> master.call("SETRANGE key" + i + " 100000 x"));
        assertThat(master.call("WAITAOF 0 1 0")).isEqualTo(Reply.array(Reply.integer(0), Reply.integer(1)));
        String aof = replica.disk().contents().values().stream().map(Bytes::toLatin1).collect(Collectors.joining());
        assertThat(aof).contains("key29");
        assertThat(aof.contains("\r\nDEL\r\n")).isEqualTo(evicts);
    }

    @ParameterizedTest
    @CsvSource({"timeout 1", "maxmemory-clients 200kb", "client-output-buffer-limit normal 20kb 0 0", "requirepass p",
        "proto-max-bulk-len 1mb", "min-replicas-to-write 1", "hz 1", "replica-serve-stale-data no", "maxclients 1",
        "user default -@write"})
    void aReplicasLimitsForClientsDoNotApplyToItsMaster(String setting) {
        InMemoryServer master = world.start("192.0.2.1");
        InMemoryServer replica = world.start("192.0.2.2", "replicaof 192.0.2.1 6379", "appendonly yes", setting);
        world.runFor(Duration.ofSeconds(6));
        master.call("EVAL \"redis.call('SET', 'k', string.rep('x', 1100000)) redis.call('APPEND', 'k', 'end')\" 0");
        world.runFor(Duration.ofSeconds(4));
        assertThat(master.text("INFO stats")).contains("sync_full:1\r", "sync_partial_ok:0\r");
        assertThat(replica.disk().contents().values().stream().anyMatch(file -> file.toLatin1().contains("APPEND")))
                .isTrue();
    }

    @Test
    void aSentinelWritesNoDataFilesWhateverItsPersistenceSettings() {
        InMemoryServer sentinel = world.start(ServerMode.SENTINEL, "192.0.2.1", "appendonly yes", "save 1 0");
        world.runFor(Duration.ofSeconds(3));
        sentinel.send("SHUTDOWN");
        world.runUntil(() -> sentinel.openSockets().isEmpty());
        assertThat(sentinel.disk().contents()).containsOnlyKeys(InMemoryServer.CONFIGURATION);
    }
}
