package readis.pubsub;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import readis.protocol.Bytes;
import readis.protocol.Glob;

/// Caches each compiled pattern until its last subscriber leaves.
///
/// Owned by the command thread.
final class ChannelPatterns {

    private final Function<Bytes, Predicate<Bytes>> reader;
    private final Map<Bytes, Predicate<Bytes>> known = new HashMap<>();

    /// @param reader compiles a pattern into a predicate on channel names; the server uses [#reading]
    ChannelPatterns(Function<Bytes, Predicate<Bytes>> reader) {
        this.reader = reader;
    }

    /// Whether `channel` matches `pattern`. Compiles the pattern on first use.
    boolean match(Bytes pattern, Bytes channel) {
        throw new UnsupportedOperationException("05a task 4: PUBLISH uses the compiled patterns");
    }

    /// Drops a pattern that has no subscribers left.
    void forget(Bytes pattern) {
        known.remove(pattern);
    }

    /// The number of cached patterns.
    int size() {
        return known.size();
    }

    /// Compiles a pattern into a [ChannelPattern], or falls back to [Glob] if it is too long.
    static Predicate<Bytes> reading(Bytes pattern) {
        throw new UnsupportedOperationException("05a task 4: PUBLISH uses the compiled patterns");
    }
}
