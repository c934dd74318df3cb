package readis.server.config;

import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Advice for nested YAML, as CacheStorm uses it: names the flat setting that is equivalent to each key.
/// CacheStorm is a Redis-compatible server in Go; see `docs/decisions/0033-three-go-servers.md`.
final class NestedSettings {

    /// CacheStorm's top-level keys.
    static final Set<String> SECTIONS = Set.of("server", "memory", "logging", "plugins");

    private static final Pattern DURATION = Pattern.compile("(\\d{1,9})(us|ms|s)");
    private static final Map<String, Long> MICROSECONDS = Map.of("us", 1L, "ms", 1000L, "s", 1_000_000L);

    private NestedSettings() {
    }

    /// @param path the keys from the top level down, joined by dots
    /// @param isEnabled false if the enclosing map has `enabled: false`
    static String advice(String path, String value, boolean isEnabled) {
        return "Settings are not nested. " + switch (path) {
            case "server.bind" -> write("bind", value);
            case "server.port" -> write("port", value);
            case "server.max_connections" -> write("maxclients", value);
            case "memory.max_memory" -> write("maxmemory", value);
            case "memory.eviction_policy" -> write("maxmemory-policy", value);
            case "logging.level" -> write("loglevel", value);
            case "logging.format" -> write("log-format", value.equalsIgnoreCase("json") ? "json" : "legacy");
            case "plugins.stats.enabled" -> "Remove it: INFO always has the statistics.";
            case "plugins.metrics.enabled" -> "Remove it: /metrics is served if admin-port is set.";
            case "plugins.metrics.port" -> write("admin-port", isEnabled ? value : "0");
            case "plugins.auth.enabled" -> "Remove it: a password is required if requirepass is set.";
            case "plugins.auth.password" -> isEnabled ? "Move this value to the top level, as requirepass."
                    : write("requirepass", "");
            case "plugins.slowlog.enabled" -> "Remove it: the slow log is on unless slowlog-log-slower-than is -1.";
            case "plugins.slowlog.threshold" -> isEnabled ? threshold(value) : write("slowlog-log-slower-than", "-1");
            default -> "Write %s at the top level, under its name in redis.conf.".formatted(path);
        };
    }

    private static String threshold(String value) {
        Matcher duration = DURATION.matcher(value);
        if (!duration.matches()) {
            return "Use slowlog-log-slower-than, in microseconds.";
        }
        long microseconds = Long.parseLong(duration.group(1)) * MICROSECONDS.get(duration.group(2));
        return write("slowlog-log-slower-than", Long.toString(microseconds));
    }

    private static String write(String setting, String value) {
        String scalar = value.matches("-?\\w[\\w.-]*") ? value : "'" + value.replace("'", "''") + "'";
        return "Use this at the top level: " + setting + ": " + scalar;
    }
}
