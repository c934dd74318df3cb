package readis.sentinel;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The periods and timeouts of a sentinel, in milliseconds. SENTINEL DEBUG changes them for tests.
final class Timings {

    /// In the order in which SENTINEL DEBUG shows them.
    enum Name {
        INFO_PERIOD(10_000), PING_PERIOD(1000), ASK_PERIOD(1000), PUBLISH_PERIOD(2000), DEFAULT_DOWN_AFTER(30_000),
        DEFAULT_FAILOVER_TIMEOUT(180_000), TILT_TRIGGER(2000), TILT_PERIOD(30_000), SLAVE_RECONF_TIMEOUT(10_000),
        MIN_LINK_RECONNECT_PERIOD(15_000), ELECTION_TIMEOUT(10_000), SCRIPT_MAX_RUNTIME(60_000), SCRIPT_RETRY_DELAY(30_000);

        private final long initial;

        Name(long initial) {
            this.initial = initial;
        }

        String shown() {
            return name().replace('_', '-');
        }

        static Optional<Name> of(String text) {
            String wanted = text.toUpperCase(Locale.ROOT);
            return Arrays.stream(values()).filter(name -> name.shown().equals(wanted)).findFirst();
        }
    }

    private final Map<Name, Long> values = new EnumMap<>(Name.class);

    Timings() {
        for (Name name : Name.values()) {
            values.put(name, name.initial);
        }
    }

    long get(Name name) {
        return values.get(name);
    }

    void set(Name name, long milliseconds) {
        values.put(name, milliseconds);
    }
}
