package readis.server.config;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import readis.protocol.command.MemorySize;

/// The Redis 7.2 settings that are not implemented, by subsystem.
///
/// Redis's default value is accepted, because most lines of a stock `redis.conf` only restate defaults. Any other value is
/// rejected with the subsystem's name.
///
/// This list is consulted only for names that have no directive.
public final class UnsupportedSettings {

    /// Redis's defaults by subsystem and name; empty if a setting has none.
    private static final Map<String, Map<String, Optional<String>>> ROOMS = new LinkedHashMap<>();

    static {
        put("TLS", "tls-auth-clients=yes tls-ca-cert-dir= tls-ca-cert-file= tls-cert-file= tls-ciphers= "
                + "tls-ciphersuites= tls-client-cert-file= tls-client-key-file= tls-client-key-file-pass= "
                + "tls-cluster=no tls-dh-params-file= tls-key-file= tls-key-file-pass= tls-prefer-server-ciphers=no "
                + "tls-protocols= tls-replication=no tls-session-cache-size=20480 tls-session-cache-timeout=300 "
                + "tls-session-caching=yes");
    }

    private UnsupportedSettings() {
    }

    private static void put(String room, String settings) {
        Map<String, Optional<String>> defaults = new LinkedHashMap<>();
        for (String setting : settings.split(" ", -1)) {
            String[] parts = setting.split("=", 2);
            defaults.put(parts[0], Arrays.stream(parts).skip(1).findFirst());
        }
        ROOMS.put(room, defaults);
    }

    /// The names by subsystem.
    public static Map<String, List<String>> byRoom() {
        Map<String, List<String>> names = new LinkedHashMap<>();
        ROOMS.forEach((room, defaults) -> names.put(room, List.copyOf(defaults.keySet())));
        return names;
    }

    static boolean has(String name) {
        return ROOMS.values().stream().anyMatch(defaults -> defaults.containsKey(name));
    }

    /// The error message for `line`; empty if it states the default.
    static Optional<String> refusal(ConfigurationLine line) {
        String name = line.name().toLowerCase(Locale.ROOT);
        String room = ROOMS.keySet().stream().filter(key -> ROOMS.get(key).containsKey(name)).findFirst().orElseThrow();
        Optional<String> initial = ROOMS.get(room).get(name);
        if (!line.values().isEmpty() && initial.filter(value -> isSame(value, line.value())).isPresent()) {
            return Optional.empty();
        }
        String remedy = initial.map(value -> "Remove the line, or state Redis's default: %s %s".formatted(name,
                value.isEmpty() ? "\"\"" : value)).orElse("Remove the line.");
        return Optional.of("this server does not have it yet: it belongs to %s. %s".formatted(room, remedy));
    }

    /// Sizes compare by value, whatever their unit.
    private static boolean isSame(String value, String other) {
        try {
            return value.equalsIgnoreCase(other) || !value.isEmpty() && !other.isEmpty()
                    && MemorySize.parse(value) == MemorySize.parse(other);
        } catch (IllegalArgumentException | ArithmeticException noSize) {
            return false;
        }
    }
}
