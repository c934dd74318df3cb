package readis.testing.spring;

import java.util.List;
import org.springframework.boot.autoconfigure.data.redis.RedisConnectionDetails;
import org.springframework.boot.ssl.SslBundle;
import readis.testing.TestRedis;

/// How Spring Boot 3 reaches a test server: directly, through its sentinels or as a cluster, and with TLS if it uses that.
record Boot3ConnectionDetails(TestRedis redis, List<TestRedis> clusterNodes, int database)
        implements RedisConnectionDetails {

    @Override
    public String getPassword() {
        return redis.password().orElse(null);
    }

    /// The variant with an [SslBundle] exists only since 3.5, so it is called only for TLS.
    @Override
    public Standalone getStandalone() {
        return redis.certificates()
                .map(files -> Standalone.of(redis.host(), redis.port(), database,
                        TestRedisAutoConfiguration.sslBundle(files)))
                .orElseGet(() -> Standalone.of(redis.host(), redis.port(), database));
    }

    @Override
    public Sentinel getSentinel() {
        return redis.sentinels().isEmpty() ? null : new Sentinels(redis, database);
    }

    @Override
    public Cluster getCluster() {
        return clusterNodes.isEmpty() ? null : new Nodes(clusterNodes);
    }

    private record Nodes(List<TestRedis> all) implements Cluster {

        @Override
        public SslBundle getSslBundle() {
            return all.getFirst().certificates().map(TestRedisAutoConfiguration::sslBundle).orElse(null);
        }

        @Override
        public List<Node> getNodes() {
            return all.stream().map(node -> new Node(node.host(), node.port())).toList();
        }
    }

    private record Sentinels(TestRedis redis, int database) implements Sentinel {

        @Override
        public SslBundle getSslBundle() {
            return redis.certificates().map(TestRedisAutoConfiguration::sslBundle).orElse(null);
        }

        @Override
        public String getMaster() {
            return redis.sentinels().getFirst().masterName();
        }

        @Override
        public List<Node> getNodes() {
            return redis.sentinels().stream().map(sentinel -> new Node(sentinel.host(), sentinel.port())).toList();
        }

        @Override
        public int getDatabase() {
            return database;
        }

        @Override
        public String getUsername() {
            return null;
        }

        @Override
        public String getPassword() {
            return null;
        }
    }
}
