package readis.testing.spring;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.core.env.Environment;
import readis.testing.TestRedis;

/// The databases that the application names in its `url` and `database` properties. They are kept, so that clients which use
/// different databases in production do not share keys in a test.
final class WantedDatabases {

    private static final int DEFAULT_COUNT = 16;
    /// The server creates every database when it starts, so a number above 9,999 is ignored.
    private static final Pattern NUMBER = Pattern.compile("(?:.*://.*/)?(\\d{1,4})(?:\\?.*)?");

    /// In the order of precedence: Spring Boot prefers the URL.
    private final Map<String, Integer> byProperty = new LinkedHashMap<>();

    /// A value may have placeholders that only production can resolve, so those are no error.
    WantedDatabases(Environment application, List<String> prefixes) {
        for (String prefix : prefixes) {
            for (String property : List.of(prefix + "url", prefix + "database")) {
                String value = application.resolvePlaceholders("${" + property + ":}").strip();
                Matcher number = NUMBER.matcher(value);
                if (number.matches()) {
                    byProperty.putIfAbsent(property, Integer.valueOf(number.group(1)));
                } else if (value.contains("://") && prefix.equals(prefixes.getFirst())) {
                    // Spring Boot takes a URL without a path for database 0, and clients that read `database` must agree.
                    byProperty.put(property, 0);
                    byProperty.put(prefix + "database", 0);
                }
            }
        }
    }

    /// How many databases a server needs to have all of them.
    int count() {
        return byProperty.values().stream().reduce(DEFAULT_COUNT - 1, Math::max) + 1;
    }

    /// The database of Spring Boot's connection factory.
    int primary(TestRedis redis) {
        return onServer(byProperty.values().stream().findFirst().orElse(0), redis);
    }

    /// The database that `property` names, or else the primary one.
    int of(String property, TestRedis redis) {
        return byProperty.containsKey(property) ? onServer(byProperty.get(property), redis) : primary(redis);
    }

    /// Makes [TestRedis#call] use the primary database.
    void selectPrimary(TestRedis redis) {
        change(redis, 0, primary(redis));
    }

    /// Makes it use `database` instead, if that is 0 or a property names it.
    void selectInstead(int database, TestRedis redis) {
        if (database == 0 || byProperty.containsValue(database)) {
            change(redis, primary(redis), onServer(database, redis));
        }
    }

    /// The keys that the test has seeded so far are copied, unless it has seeded the new database itself.
    private static void change(TestRedis redis, int from, int to) {
        if (from == to) {
            return;
        }
        String filled = redis.call("INFO", "keyspace").toString();
        if (filled.contains("db" + from + ":") && !filled.contains("db" + to + ":")) {
            redis.useDatabase(from);
            ((List<?>) redis.call("KEYS", "*")).forEach(key -> redis.call("COPY", key, key, "DB", to));
        }
        redis.useDatabase(to);
    }

    /// Returns 0 for a database that the server lacks, as a cluster lacks all others.
    private static int onServer(int wanted, TestRedis redis) {
        boolean exists = wanted != 0 && ServerAddresses.setting(redis, "cluster-enabled").orElse("no").equals("no")
                && wanted < ServerAddresses.setting(redis, "databases").map(Integer::valueOf).orElse(DEFAULT_COUNT);
        return exists ? wanted : 0;
    }
}
