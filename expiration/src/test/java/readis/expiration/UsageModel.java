package readis.expiration;

import java.util.Map;
import java.util.TreeMap;

/// What a server remembers about the use of its keys, and what each is worth under a `maxmemory-policy`.
///
/// The LFU counter is random, except under the two values of `lfu-log-factor` that this model supports. With 0 every
/// access counts. With the largest factor, in effect none counts once the counter is above its initial value.
final class UsageModel {

    private static final int INITIAL_COUNT = 5;
    private static final long NO_DEADLINE = Long.MAX_VALUE;

    /// Times are in Unix ms, and `count` is the LFU counter as of the last access.
    private record Key(long lastAccess, long count, long deadline) {
    }

    /// Keys are named with their database, as in `0:a`.
    private final Map<String, Key> keys = new TreeMap<>();
    private final String policy;
    private long now;
    private String database = "0";
    private long decayMinutes = 1;
    private long logFactor;

    UsageModel(String policy, long now) {
        this.policy = policy;
        this.now = now;
    }

    void run(String line) {
        String[] words = line.split(" ", -1);
        String name = database + ":" + words[1];
        switch (words[0]) {
            case "SET" -> {
                long count = keys.containsKey(name) ? countAfterAccess(keys.get(name)) : INITIAL_COUNT;
                long deadline = line.contains(" EX ") ? now + 1000 * Long.parseLong(words[4]) : NO_DEADLINE;
                keys.put(name, new Key(now, count, deadline));
            }
            case "GET", "TOUCH", "LPOP" ->
                    keys.computeIfPresent(name, (_, key) -> new Key(now, countAfterAccess(key), key.deadline()));
            case "EXISTS", "TTL" -> { } // these do not count as an access
            case "SELECT" -> database = words[1];
            case "--" -> now += Long.parseLong(words[1]);
            case "CONFIG" -> {
                if (words[2].equals("lfu-decay-time")) {
                    decayMinutes = Long.parseLong(words[3]);
                } else {
                    logFactor = Long.parseLong(words[3]);
                }
            }
            default -> throw new IllegalArgumentException(line);
        }
    }

    private long countAfterAccess(Key key) {
        long count = frequency(key);
        return logFactor == 0 || count <= INITIAL_COUNT ? count + 1 : count;
    }

    private long frequency(Key key) {
        long idleMinutes = now / 60_000 - key.lastAccess() / 60_000;
        return decayMinutes == 0 ? key.count() : Math.max(0, key.count() - idleMinutes / decayMinutes);
    }

    private long idleSeconds(Key key) {
        return now / 1000 - key.lastAccess() / 1000;
    }

    /// The reply of OBJECT FREQ or OBJECT IDLETIME, whichever the policy uses, for each key of the selected database.
    Map<String, String> objectReplies() {
        Map<String, String> replies = new TreeMap<>();
        keys.forEach((name, key) -> {
            if (name.startsWith(database) && policy.endsWith("lfu")) {
                replies.put("OBJECT FREQ " + name.substring(2), String.valueOf(frequency(key)));
            } else if (name.startsWith(database) && policy.endsWith("lru")) {
                replies.put("OBJECT IDLETIME " + name.substring(2), String.valueOf(idleSeconds(key)));
            }
        });
        return replies;
    }

    /// The keys that may be evicted. The one that is worth least goes first.
    Map<String, Long> worthOfCandidates() {
        Map<String, Long> candidates = new TreeMap<>();
        keys.forEach((name, key) -> {
            if (policy.startsWith("allkeys") || key.deadline() != NO_DEADLINE) {
                candidates.put(name, worth(key));
            }
        });
        return candidates;
    }

    private long worth(Key key) {
        return switch (policy) {
            case "allkeys-lru", "volatile-lru" -> -idleSeconds(key);
            case "allkeys-lfu", "volatile-lfu" -> frequency(key);
            default -> key.deadline();
        };
    }
}
