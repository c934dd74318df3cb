package readis.testing.spring;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import readis.testing.TestRedis;
import readis.testing.TestSentinel;

/// The test server's values for `spring.data.redis.*`, for applications that build their own client from the properties.
///
/// A property source cannot remove a property. So one that the application sets, and that does not apply to the test server,
/// becomes empty. The server is a bean, which the test may declare, so it is looked up when a property is first read.
///
/// For a `database` that the application does not set, the first matching row applies:
///
/// | an unset `database` | is |
/// |---|---|
/// | under `spring.data.redis`, beside a URL that names another database than 0 | that database |
/// | in a placeholder whose default is only digits: `${spring.redis.database:2}` | that one, or 0 if the server lacks it |
/// | in a placeholder with another default, unless it is empty or nested | that default, which `call` does not follow |
/// | if no `url` or `database` property names another database than 0 | 0, which replaces other kinds of default |
/// | otherwise | unset |
final class TestRedisProperties extends PropertySource<BeanFactory> {

    /// The name of the SSL bundle with the test server's certificates.
    static final String SSL_BUNDLE = "readis-testing";

    /// The second is the prefix of Spring Boot 2, which many applications still read themselves.
    private static final List<String> PREFIXES = List.of("spring.data.redis.", "spring.redis.");

    private static final Pattern DATABASE_WITH_DEFAULT = Pattern.compile("([^:]*\\.database):(.+)");

    private final Map<String, Function<TestRedis, String>> values = new HashMap<>();
    private final Set<String> setByApplication;
    private final WantedDatabases databases;
    private volatile TestDeployment deployment;

    /// @param application the environment, before this source is added to it
    TestRedisProperties(ConfigurableBeanFactory beans, Environment application) {
        super("testRedis", beans);
        databases = new WantedDatabases(application, PREFIXES, ClientCheck.hasSpringData(beans.getBeanClassLoader()));
        PREFIXES.forEach(prefix -> define(prefix, application));
        values.put("spring.redis.ssl", TestRedisProperties::usesTls);
        values.keySet().stream().filter(key -> key.endsWith(".nodes")).toList()
                .forEach(list -> defineElements(list, application));
        setByApplication = values.keySet().stream()
                .filter(key -> application.containsProperty(key) || application.containsProperty(key + "[0]"))
                .collect(Collectors.toSet());
    }

    private void define(String prefix, Environment application) {
        values.put(prefix + "host", TestRedis::host);
        values.put(prefix + "port", redis -> String.valueOf(redis.port()));
        values.put(prefix + "url", redis -> {
            int database = databases.of(prefix + "url", redis);
            return database == 0 ? redis.uri() : redis.uri() + "/" + database;
        });
        values.put(prefix + "database", redis -> database(prefix + "database", redis));
        values.put(prefix + "password", redis -> redis.password().orElse(""));
        values.put(prefix + "sentinel.master", redis -> redis.sentinels().stream().map(TestSentinel::masterName)
                .findFirst().orElse(""));
        values.put(prefix + "sentinel.nodes", redis -> redis.sentinels().stream()
                .map(sentinel -> sentinel.host() + ":" + sentinel.port()).collect(Collectors.joining(",")));
        values.put(prefix + "cluster.nodes", redis -> clusterNodes());
        // Without replicas, a policy that reads only from them would fail every read.
        String readFrom = application.resolvePlaceholders("${" + prefix + "lettuce.read-from:}");
        values.put(prefix + "lettuce.read-from", redis -> readFrom.isEmpty() || hasReplicas(redis) ? readFrom : "upstream");
        values.put(prefix + "ssl.bundle", redis -> redis.certificates().isPresent() ? SSL_BUNDLE : "");
        values.put(prefix + "ssl.enabled", TestRedisProperties::usesTls);
        for (String name : List.of("username", "sentinel.username", "sentinel.password", "masterreplica.nodes")) {
            values.put(prefix + name, redis -> "");
        }
    }

    /// Replaces the elements that the application sets, such as `cluster.nodes[0]`. A list that is too short is repeated.
    private void defineElements(String list, Environment application) {
        for (int i = 0; application.containsProperty(list + "[" + i + "]"); i++) {
            int index = i;
            values.put(list + "[" + i + "]",
                    values.get(list).andThen(text -> text.split(",")).andThen(nodes -> nodes[index % nodes.length]));
        }
    }

    private static boolean hasReplicas(TestRedis redis) {
        return !redis.call("INFO", "replication").toString().contains("connected_slaves:0");
    }

    private static String usesTls(TestRedis redis) {
        return String.valueOf(redis.certificates().isPresent());
    }

    private String clusterNodes() {
        return TestDeployment.cluster(getSource()).stream().flatMap(cluster -> cluster.nodes().stream())
                .map(node -> node.host() + ":" + node.port()).collect(Collectors.joining(","));
    }

    /// Returns `null` to leave the property to the application's sources.
    @Override
    public String getProperty(String key) {
        if (!values.containsKey(key)) {
            return defaultDatabase(key).orElse(null);
        }
        boolean isSet = isSet(key);
        // A URL takes precedence over the other properties, so none is introduced.
        if (key.endsWith(".url") && !isSet) {
            return null;
        }
        return server().map(values.get(key)).filter(value -> isSet || !value.isEmpty()).orElse(null);
    }

    /// Beside other databases an unset one stays unset, as in production: its reader may have a default of its own.
    private String database(String key, TestRedis redis) {
        boolean hasValue = isSet(key) || databases.followsUrl(key) || databases.isOnlyZero();
        return hasValue ? String.valueOf(databases.of(key, redis)) : "";
    }

    /// Spring looks up the whole text of a placeholder before its name. Answering that keeps the default of an unset
    /// database, which may be a second client's.
    private Optional<String> defaultDatabase(String placeholder) {
        Matcher parts = DATABASE_WITH_DEFAULT.matcher(placeholder);
        if (!parts.matches() || !values.containsKey(parts.group(1)) || isSet(parts.group(1))
                || databases.followsUrl(parts.group(1))) {
            return Optional.empty();
        }
        return server().map(redis -> databases.ofDefault(parts.group(2), redis));
    }

    private boolean isSet(String key) {
        return setByApplication.contains(key);
    }

    WantedDatabases databases() {
        return databases;
    }

    TestDeployment deployment() {
        if (deployment == null) {
            boolean wantsCluster = PREFIXES.stream().anyMatch(prefix -> isSet(prefix + "cluster.nodes"));
            deployment = TestDeployment.in(getSource(), wantsCluster, databases);
            databases.selectPrimary(deployment.server());
        }
        return deployment;
    }

    /// Empty while the server's own bean is being created: it may be configured from the application's properties.
    private Optional<TestRedis> server() {
        try {
            return Optional.of(deployment().server());
        } catch (BeanCreationException failed) {
            if (!failed.contains(BeanCurrentlyInCreationException.class)) {
                throw failed;
            }
            return Optional.empty();
        }
    }
}
