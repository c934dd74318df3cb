package readis.testing.spring;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.core.env.Environment;
import readis.testing.TestRedis;

/// The databases that the application names in its `url` and `database` properties. They are kept, so that clients which use
/// different databases in production do not share keys in a test.
///
/// [TestRedis#call] uses the database of Spring Boot's factory: that of `spring.data.redis.url`, which is 0 without a path,
/// or else `spring.data.redis.database`. Without Spring Data Redis, it also follows `spring.redis`. It uses another if all
/// clients that [ClientCheck] has seen by the end of the start use database 0, or all use another that a property or a
/// placeholder's default names. Other clients do not count; for those, `call` has a warning.
final class WantedDatabases {

    private static final int DEFAULT_COUNT = 16;
    /// The server creates every database when it starts, so a number above 9,999 is ignored.
    private static final Pattern NUMBER = Pattern.compile("(?:.*://.*/)?(\\d{1,4})(?:\\?.*)?");

    /// The prefix that Spring Boot reads. It ignores the others.
    private final String boot;
    private final boolean hasSpringData;
    /// In the order of precedence: Spring Boot prefers the URL.
    private final Map<String, Integer> byProperty = new LinkedHashMap<>();
    private final Set<Integer> defaults = ConcurrentHashMap.newKeySet();
    private final DatabaseSelection selection = new DatabaseSelection();

    /// A value may have placeholders that only production can resolve, so those are no error.
    WantedDatabases(Environment application, List<String> prefixes, boolean hasSpringData) {
        this.hasSpringData = hasSpringData;
        boot = prefixes.getFirst();
        for (String prefix : prefixes) {
            for (String property : List.of(prefix + "url", prefix + "database")) {
                String value = application.resolvePlaceholders("${" + property + ":}").strip();
                Matcher number = NUMBER.matcher(value);
                if (number.matches()) {
                    byProperty.putIfAbsent(property, Integer.valueOf(number.group(1)));
                } else if (value.contains("://") && prefix.equals(boot)) {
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

    /// The database of Spring Boot's connection factory. If there can be none, the old prefix counts too.
    int primary(TestRedis redis) {
        return onServer(byProperty.keySet().stream().filter(property -> property.startsWith(boot) || !hasSpringData)
                .findFirst().map(byProperty::get).orElse(0), redis);
    }

    /// The database that `property` names, or else the one that its readers use.
    int of(String property, TestRedis redis) {
        if (byProperty.containsKey(property)) {
            return onServer(byProperty.get(property), redis);
        }
        return property.startsWith(boot) ? primary(redis) : 0;
    }

    /// Whether the URL gives a value to an unset `database` property, so that its readers agree with Spring Boot.
    boolean followsUrl(String property) {
        return property.startsWith(boot) && byProperty.getOrDefault(boot + "url", 0) != 0;
    }

    /// Whether the application names no other database than 0.
    boolean isOnlyZero() {
        return byProperty.values().stream().allMatch(database -> database == 0);
    }

    /// Returns what to use for the default of a placeholder. A number is noted as a database that the application names.
    String ofDefault(String text, TestRedis redis) {
        if (!text.matches("\\d{1,9}")) {
            return text;
        }
        defaults.add(Integer.valueOf(text));
        return String.valueOf(onServer(Integer.parseInt(text), redis));
    }

    /// Makes [TestRedis#call] use the primary database.
    void selectPrimary(TestRedis redis) {
        selection.select(primary(redis), redis);
    }

    /// Makes it use `database` instead, if that is 0 or the application names it.
    void selectInstead(int database, TestRedis redis) {
        if (database == 0 || byProperty.containsValue(database) || defaults.contains(database)) {
            selection.select(onServer(database, redis), redis);
        }
    }

    DatabaseSelection selection() {
        return selection;
    }

    /// Returns 0 for a database that the server lacks, as a cluster lacks all others.
    private static int onServer(int wanted, TestRedis redis) {
        boolean exists = wanted != 0 && ServerAddresses.setting(redis, "cluster-enabled").orElse("no").equals("no")
                && wanted < ServerAddresses.setting(redis, "databases").map(Integer::valueOf).orElse(DEFAULT_COUNT);
        return exists ? wanted : 0;
    }
}
