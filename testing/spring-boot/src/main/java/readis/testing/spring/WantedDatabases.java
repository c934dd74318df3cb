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

    private static final Pattern NUMBER = Pattern.compile("(?:.*://.*/)?(\\d{1,9})(?:\\?.*)?");

    /// In the order of precedence: Spring Boot prefers the URL.
    private final Map<String, Integer> byProperty = new LinkedHashMap<>();

    /// A value may have placeholders that only production can resolve, so those are no error.
    WantedDatabases(Environment application, List<String> prefixes) {
        for (String prefix : prefixes) {
            for (String property : List.of(prefix + "url", prefix + "database")) {
                Matcher number = NUMBER.matcher(application.resolvePlaceholders("${" + property + ":}").strip());
                if (number.matches()) {
                    byProperty.put(property, Integer.valueOf(number.group(1)));
                }
            }
        }
    }

    /// How many databases a server needs to have all of them.
    int count() {
        return byProperty.values().stream().reduce(0, Math::max) + 1;
    }

    /// The database of Spring Boot's connection factory.
    int primary(TestRedis redis) {
        return onServer(byProperty.values().stream().findFirst().orElse(0), redis);
    }

    /// The database that `property` names, or else the primary one.
    int of(String property, TestRedis redis) {
        return byProperty.containsKey(property) ? onServer(byProperty.get(property), redis) : primary(redis);
    }

    /// Returns 0 for a database that the server lacks, as a cluster lacks all others.
    private static int onServer(int wanted, TestRedis redis) {
        boolean exists = wanted != 0 && ServerAddresses.setting(redis, "cluster-enabled").equals("no")
                && wanted < Integer.parseInt(ServerAddresses.setting(redis, "databases"));
        return exists ? wanted : 0;
    }
}
