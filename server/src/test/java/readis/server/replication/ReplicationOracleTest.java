package readis.server.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.server.Oracle;
import readis.server.WireClient;

/// A real redis-server as replica and as master.
class ReplicationOracleTest {

    private static final List<String> WRITES = List.of("SET a 1", "SELECT 2", "RPUSH l a b c", "HSET h f 1 g 2",
            "SADD s x y z", "SPOP s", "ZADD z 1 a 2 b", "XADD x 1-1 f v", "SET t v EX 1000", "MULTI", "INCR n", "DEL l",
            "EXEC",
            "EVAL \"redis.call('SET', 'e', 1) redis.call('DEL', 'h')\" 0", "SELECT 0", "APPEND a 2");

    @TempDir
    private Path directory;

    @Test
    void redisReplicatesFromHere() {
        try (ReplicaServer master = new ReplicaServer(directory); Oracle redis = Oracle.start();
                WireClient replica = redis.connect()) {
            master.call("SET before 1");
            replica.call("REPLICAOF 127.0.0.1 " + master.port());
            await(() -> ReplicaServer.info(replica, "master_link_status").equals("up"));
            WRITES.forEach(master::call);
            ReplicaServer.awaitEqual(master.client(), replica);
            assertThat(master.info("slave0")).contains("state=online");
        }
    }

    @Test
    void redisIsReplicatedHere() {
        try (ReplicaServer replica = new ReplicaServer(directory);
                Oracle redis = Oracle.start("--repl-diskless-sync-delay", "0"); WireClient master = redis.connect()) {
            master.call("SET before 1");
            replica.follow(redis.port());
            WRITES.forEach(master::call);
            ReplicaServer.awaitEqual(replica.client(), master);
        }
    }

    /// Redis 7.2 has no hash field TTLs, and would diverge silently.
    @Test
    void fieldsGetNoDeadlinesWhileRedisReplicates() {
        try (ReplicaServer master = new ReplicaServer(directory); Oracle redis = Oracle.start();
                WireClient replica = redis.connect()) {
            replica.call("REPLICAOF 127.0.0.1 " + master.port());
            await(() -> ReplicaServer.info(replica, "master_link_status").equals("up"));
            master.call("HSET h f 1");
            assertThat(master.call("HEXPIRE h 100 FIELDS 1 f").toString()).contains("repl-assume-field-ttls");
            replica.call("REPLICAOF NO ONE");
            await(() -> master.info("connected_slaves").equals("0"));
            assertThat(master.call("HEXPIRE h 100 FIELDS 1 f").toString()).contains("Int[value=1]");
            replica.call("REPLICAOF 127.0.0.1 " + master.port());
            await(() -> !ReplicaServer.info(replica, "master_link_down_since_seconds").isEmpty());
            assertThat(master.info("connected_slaves")).isEqualTo("0");
        }
    }
}
