package readis.server.check.model;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// The keys, and the commands that read and change them. Time stands still: a key has either expired or far to go.
final class Keys {

    private static final long NEVER = Long.MAX_VALUE;
    /// How much of a key's time may have passed when the server is asked for the rest.
    private static final long TOLERANCE_MILLIS = 600_000;

    private record Entry(Value value, long millisLeft) {
    }

    private final long now = System.currentTimeMillis();
    private final Map<String, Entry> entries = new TreeMap<>();
    private final Set<String> expired = new TreeSet<>();
    /// The keys that had expired before a FLUSHDB. They were missing already, so it may leave them to active expiry.
    private final Set<String> unflushed = new TreeSet<>();
    private final Consumer<String> onChange;

    Keys(Consumer<String> onChange) {
        this.onChange = onChange;
    }

    /// The reply may then be the error for the time or the 0 for a missing key, whichever the server checks first.
    boolean hasInvalidTimeForMissingKey(Request request) {
        if (!request.name().matches("P?EXPIRE") || exists(request.word(1))) {
            return false;
        }
        try {
            requestedMillis(request);
            return false;
        } catch (NumberFormatException | ArithmeticException invalid) {
            return true;
        }
    }

    /// That may or may not create the key.
    boolean appendsNothingToMissingKey(Request request) {
        return request.name().equals("APPEND") && request.word(2).isEmpty() && !exists(request.word(1));
    }

    /// Returns the expected reply to a request that is not malformed.
    List<String> run(Request request) {
        try {
            return reply(request);
        } catch (NumberFormatException | ArithmeticException notAnInteger) {
            return Script.ANY_ERROR;
        } catch (Value.WrongTypeException otherType) {
            return Script.error("WRONGTYPE...");
        }
    }

    private List<String> reply(Request request) {
        return switch (request.name()) {
            case "PING" -> request.arguments().isEmpty() ? List.of("PONG") : Script.bulk(request.word(1));
            case "ECHO" -> Script.bulk(request.word(1));
            case "GET" -> get(request.word(1));
            case "MGET" -> Script.array(request.keys().stream().map(this::stringOrNil).toList());
            case "TYPE" -> List.of(type(request.word(1)));
            case "TTL" -> timeLeft(request.word(1), 1000);
            case "PTTL" -> timeLeft(request.word(1), 1);
            case "DBSIZE" -> Script.range(entries.size(), entries.size() + (long) expired.size() + unflushed.size());
            case "KEYS" -> matching(request.word(1));
            case "SCAN" -> scan(request);
            case "RANDOMKEY" -> entries.isEmpty() ? Script.NIL : List.of(entries.keySet().stream()
                    .map(Script::quoteIfNeeded).collect(Collectors.joining(" ", "(one of) ", "")));
            case "SET" -> set(request);
            case "SETNX" -> setIfMissing(request.word(1), request.word(2));
            case "APPEND" -> append(request.word(1), request.word(2));
            case "INCR" -> increment(request.word(1));
            case "DEL" -> Script.integer(remove(request.keys()));
            case "RENAME" -> rename(request.word(1), request.word(2));
            case "EXPIRE", "PEXPIRE" -> expire(request, requestedMillis(request));
            case "PEXPIREAT" -> changeDeadline(request.word(1), request.number(2) - now);
            case "PERSIST" -> changeDeadline(request.word(1), NEVER);
            case "FLUSHDB" -> flush();
            case "RPUSH", "LPUSH", "LLEN", "LRANGE", "LPOP", "BLPOP" -> new Lists(this).reply(request);
            case "ZADD", "ZREM", "ZCARD", "ZSCORE", "ZRANK", "ZRANGE" -> new SortedSets(this).reply(request);
            default -> throw new IllegalArgumentException("the model lacks " + request.name());
        };
    }

    /// The keys that a whole iteration returns.
    List<String> scanned(Request scan) {
        return matching(options(scan).getOrDefault("MATCH", "*"));
    }

    boolean exists(String key) {
        return entries.containsKey(key);
    }

    String type(String key) {
        return find(key).map(entry -> entry.value().type()).orElse("none");
    }

    /// @throws Value.WrongTypeException if the key holds another type
    <T extends Value> Optional<T> value(String key, Class<T> type) {
        if (exists(key) && !type.isInstance(entries.get(key).value())) {
            throw new Value.WrongTypeException();
        }
        return find(key).map(Entry::value).map(type::cast);
    }

    /// Creates the key, or replaces its value and keeps its deadline.
    void update(String key, Value value) {
        put(key, new Entry(value, find(key).map(Entry::millisLeft).orElse(NEVER)));
    }

    boolean hasDeadline(String key) {
        return exists(key) && entries.get(key).millisLeft() != NEVER;
    }

    Set<String> names() {
        return entries.keySet();
    }

    /// The expired keys that the server may not have deleted yet.
    Set<String> expired() {
        return expired;
    }

    /// One line for each key, as the step `-- the master sends a snapshot --` takes them.
    List<String> snapshot() {
        return entries.entrySet().stream().map(entry -> entry.getKey() + " "
                + entry.getValue().value().words().map(Script::quoteIfNeeded).collect(Collectors.joining(" "))
                + (entry.getValue().millisLeft() == NEVER ? "" : " PXAT " + (now + entry.getValue().millisLeft()))).toList();
    }

    private Optional<Entry> find(String key) {
        return Optional.ofNullable(entries.get(key));
    }

    private List<String> get(String key) {
        return text(key).map(Script::bulk).orElse(Script.NIL);
    }

    private List<String> stringOrNil(String key) {
        return type(key).equals("string") ? get(key) : Script.NIL;
    }

    private Optional<String> text(String key) {
        return value(key, Value.Text.class).map(Value.Text::text);
    }

    private List<String> timeLeft(String key, long unit) {
        return find(key).map(Entry::millisLeft).map(left -> left == NEVER ? Script.integer(-1)
                : Script.range((left - TOLERANCE_MILLIS) / unit, Math.ceilDiv(left, unit))).orElse(Script.integer(-2));
    }

    private List<String> matching(String pattern) {
        return Script.inAnyOrder(entries.keySet().stream().filter(key -> Glob.matches(pattern, key)).toList());
    }

    /// A valid request must have a COUNT that covers the table.
    private List<String> scan(Request request) {
        Map<String, String> options = options(request);
        boolean isValid = request.number(1) == 0 && request.words().size() % 2 == 0
                && Set.of("MATCH", "COUNT").containsAll(options.keySet())
                && Long.parseLong(options.getOrDefault("COUNT", "10")) > 0;
        return isValid ? Script.array(List.of(Script.bulk("0"), scanned(request))) : Script.ANY_ERROR;
    }

    private static Map<String, String> options(Request scan) {
        Map<String, String> options = new TreeMap<>();
        for (int i = 2; i + 1 < scan.words().size(); i += 2) {
            options.put(scan.word(i).toUpperCase(Locale.ROOT), scan.word(i + 1));
        }
        return options;
    }

    private List<String> set(Request request) {
        if (!request.command().matches("(?i)SET \\S+ \\S+( PX(AT)? [1-9]\\d*)?")) {
            return Script.ANY_ERROR;
        }
        long millisLeft = request.words().size() == 3 ? NEVER : request.setsShortDeadline() ? 0
                : request.number(4) - (request.word(3).equalsIgnoreCase("PXAT") ? now : 0);
        put(request.word(1), new Entry(new Value.Text(request.word(2)), millisLeft));
        return Script.OK;
    }

    private List<String> setIfMissing(String key, String value) {
        if (exists(key)) {
            return Script.integer(0);
        }
        update(key, new Value.Text(value));
        return Script.integer(1);
    }

    private List<String> append(String key, String text) {
        String joined = text(key).orElse("") + text;
        update(key, new Value.Text(joined));
        return Script.integer(joined.length());
    }

    private List<String> increment(String key) {
        long sum = Math.incrementExact(Long.parseLong(text(key).orElse("0")));
        update(key, new Value.Text(String.valueOf(sum)));
        return Script.integer(sum);
    }

    private List<String> rename(String source, String destination) {
        if (!exists(source)) {
            return Script.error("ERR no such key");
        }
        Entry moved = entries.get(source);
        remove(List.of(source));
        put(destination, moved);
        return Script.OK;
    }

    /// @throws ArithmeticException if the deadline does not fit into 64 bits
    private long requestedMillis(Request expire) {
        long millis = Math.multiplyExact(expire.number(2), expire.name().equals("EXPIRE") ? 1000 : 1);
        return Math.addExact(now, millis) - now;
    }

    private List<String> expire(Request request, long millis) {
        if (millis <= 0) {
            return Script.integer(exists(request.word(1)) ? remove(request.keys()) : 0);
        }
        return changeDeadline(request.word(1), request.setsShortDeadline() ? 0 : millis);
    }

    private List<String> changeDeadline(String key, long millisLeft) {
        if (!exists(key) || (millisLeft == NEVER && !hasDeadline(key))) {
            return Script.integer(0);
        }
        put(key, new Entry(entries.get(key).value(), millisLeft));
        return Script.integer(1);
    }

    private List<String> flush() {
        remove(List.copyOf(entries.keySet()));
        unflushed.addAll(expired);
        expired.clear();
        return Script.OK;
    }

    private void put(String key, Entry entry) {
        unflushed.remove(key);
        if (entry.millisLeft() > 0) {
            entries.put(key, entry);
            expired.remove(key);
        } else {
            entries.remove(key);
            expired.add(key);
        }
        onChange.accept(key);
    }

    int remove(List<String> keys) {
        List<String> present = keys.stream().distinct().filter(this::exists).toList();
        present.forEach(entries::remove);
        present.forEach(onChange);
        keys.forEach(expired::remove);
        keys.forEach(unflushed::remove);
        return present.size();
    }
}
