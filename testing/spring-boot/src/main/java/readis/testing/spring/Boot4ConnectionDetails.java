package readis.testing.spring;

import java.util.List;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails;
import org.springframework.boot.ssl.SslBundle;
import readis.testing.TestRedis;
import readis.testing.TestSentinel;

/// How Spring Boot 4 reaches a test server: directly, through its sentinels or as a cluster, and with TLS if it uses that.
record Boot4ConnectionDetails(TestRedis redis, List<TestRedis> clusterNodes, int database)
        implements DataRedisConnectionDetails {

    @Override
    public String getPassword() {
        return redis.password().orElse(null);
    }

    @Override
    public SslBundle getSslBundle() {
        return redis.certificates().map(TestRedisAutoConfiguration::sslBundle).orElse(null);
    }

    @Override
    public Standalone getStandalone() {
        return Standalone.of(redis.host(), redis.port(), database);
    }

    @Override
    public Sentinel getSentinel() {
        return redis.sentinels().isEmpty() ? null : new Sentinels(redis.sentinels(), database);
    }

    @Override
    public Cluster getCluster() {
        List<Node> nodes = clusterNodes.stream().map(node -> new Node(node.host(), node.port())).toList();
        return nodes.isEmpty() ? null : () -> nodes;
    }

    private record Sentinels(List<TestSentinel> all, int database) implements Sentinel {

        @Override
        public String getMaster() {
            return all.getFirst().masterName();
        }

        @Override
        public List<Node> getNodes() {
            return all.stream().map(sentinel -> new Node(sentinel.host(), sentinel.port())).toList();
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
