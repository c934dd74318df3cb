package readis.testing;

import java.io.IOException;
import java.util.List;

/// Configures and starts a [TestRedis].
public final class TestRedisBuilder {

    private TestSettings settings = TestSettings.NONE;
    private int replicas;
    private int sentinels;
    private String masterName = "mymaster";

    TestRedisBuilder() {
    }

    /// Adds a setting: `config("maxmemory", "10mb")`, `config("save", "900", "1")`. A single argument is read as the text of
    /// a `redis.conf`: `config("maxmemory 10mb")`. The last value of a setting wins.
    public TestRedisBuilder config(String name, String... values) {
        settings = values.length == 0 ? settings.withText(name) : settings.with(name, List.of(values));
        return this;
    }

    /// Sets the number of replicas per master. They use the same settings; see [TestRedis#replicas].
    public TestRedisBuilder replicas(int count) {
        if (count < 0) {
            throw new IllegalArgumentException("the number of replicas must not be negative: %s".formatted(count));
        }
        replicas = count;
        return this;
    }

    /// Sets the number of sentinels, which monitor the server as `mymaster`; see [TestRedis#sentinels].
    public TestRedisBuilder sentinels(int count) {
        return sentinels(count, masterName);
    }

    /// The same with another name for the master.
    public TestRedisBuilder sentinels(int count, String name) {
        if (count < 0) {
            throw new IllegalArgumentException("the number of sentinels must not be negative: %s".formatted(count));
        }
        sentinels = count;
        masterName = name;
        return this;
    }

    /// Uses TLS with generated certificates on every link, and opens no plain-text port; see [TestRedis#sslContext]. As in
    /// Redis, clients need a certificate unless `tls-auth-clients` says otherwise.
    ///
    /// Needs `org.bouncycastle:bcpkix-jdk18on` on the test class path.
    public TestRedisBuilder tls() {
        settings = settings.withTls();
        return this;
    }

    /// Starts the server and waits until clients can connect, and replicas have its data.
    ///
    /// @throws IllegalStateException when it cannot start; the message and the cause say why
    public TestRedis start() {
        try {
            return startAll();
        } catch (IOException | RuntimeException failed) {
            throw new IllegalStateException("TestRedis cannot start: " + failed.getMessage(), failed);
        }
    }

    /// Starts a cluster with this many masters, and waits until it is ready.
    ///
    /// @throws IllegalStateException when it cannot start; the message and the cause say why
    public TestCluster startCluster(int masters) {
        if (sentinels > 0) {
            throw new IllegalArgumentException("a cluster has no sentinels: use start(), or omit sentinels(...)");
        }
        if (masters < 1) {
            throw new IllegalArgumentException("a cluster needs a master");
        }
        try {
            return TestCluster.start(settings, masters, replicas);
        } catch (IOException | RuntimeException failed) {
            throw new IllegalStateException("TestCluster cannot start: " + failed.getMessage(), failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the cluster started", interrupted);
        }
    }

    private TestRedis startAll() throws IOException {
        TestRedis redis = new TestRedis(settings, new ServerGroup());
        try {
            redis.replicaSet().startReplicas(replicas, settings);
            redis.replicaSet().startSentinels(sentinels, masterName, settings);
            return redis;
        } catch (IOException | RuntimeException failed) {
            Cleanup.after(failed, redis::close);
            throw failed;
        }
    }
}
