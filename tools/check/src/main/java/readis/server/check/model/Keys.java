package readis.server.check.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The keys, and the commands that read and change them. Time stands still: a key has either expired or far to go.
final class Keys {

    private static final long NEVER = Long.MAX_VALUE;
    /// How much of a key's time may have passed when the server is asked for the rest.
    private static final long TOLERANCE_MILLIS = 600_000;

    private record Entry(String value, long millisLeft) {
    }

    private final long now = System.currentTimeMillis();
    private final Map<String, Entry> entries = new TreeMap<>();
    private final Set<String> expired = new TreeSet<>();
    private final Consumer<String> onChange;

    Keys(Consumer<String> onChange) {
        this.onChange = onChange;
    }

    /// Returns the expected reply.
    List<String> run(Request request) {
        return switch (request.name()) {
            case "GET" -> get(request.word(1));
            case "MGET" -> Script.array(request.keys().stream().map(this::get).toList());
            case "TTL" -> timeLeft(request.word(1), 1000);
            case "PTTL" -> timeLeft(request.word(1), 1);
            case "KEYS" -> matching(request.word(1));
            case "SCAN" -> Script.array(List.of(Script.bulk("0"), matching(request.word(3))));
            case "RANDOMKEY" -> entries.isEmpty() ? Script.NIL : List.of("(one of) " + String.join(" ", entries.keySet()));
            case "SET" -> set(request);
            case "SETNX" -> setIfMissing(request.word(1), request.word(2));
            case "APPEND" -> append(request.word(1), request.word(2));
            case "INCR" -> increment(request.word(1));
            case "DEL" -> Script.integer(remove(request.keys()));
            case "RENAME" -> rename(request.word(1), request.word(2));
            case "EXPIRE" -> changeDeadline(request.word(1), request.number(2) * 1000);
            case "PEXPIRE" -> changeDeadline(request.word(1), request.setsShortDeadline() ? 0 : request.number(2));
            case "PERSIST" -> changeDeadline(request.word(1), NEVER);
            case "FLUSHDB" -> flush();
            default -> throw new IllegalArgumentException("the model lacks " + request.name());
        };
    }

    boolean exists(String key) {
        return entries.containsKey(key);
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
        return entries.entrySet().stream().map(entry -> entry.getKey() + " " + entry.getValue().value()
                + (entry.getValue().millisLeft() == NEVER ? "" : " PXAT " + (now + entry.getValue().millisLeft()))).toList();
    }

    static boolean matches(String pattern, String text) {
        return text.matches(pattern.chars().mapToObj(Character::toString)
                .map(part -> part.equals("*") ? ".*" : part.equals("?") ? "." : Pattern.quote(part))
                .collect(Collectors.joining()));
    }

    private Optional<Entry> find(String key) {
        return Optional.ofNullable(entries.get(key));
    }

    private List<String> get(String key) {
        return find(key).map(entry -> Script.bulk(entry.value())).orElse(Script.NIL);
    }

    private List<String> timeLeft(String key, long unit) {
        return find(key).map(Entry::millisLeft).map(left -> left == NEVER ? Script.integer(-1)
                : List.of("(integer from) " + (left - TOLERANCE_MILLIS) / unit + " to " + Math.ceilDiv(left, unit)))
                .orElse(Script.integer(-2));
    }

    private List<String> matching(String pattern) {
        return Script.inAnyOrder(entries.keySet().stream().filter(key -> matches(pattern, key)).toList());
    }

    private List<String> set(Request request) {
        long millisLeft = request.words().size() == 3 ? NEVER : request.setsShortDeadline() ? 0
                : request.number(4) - (request.word(3).equals("PXAT") ? now : 0);
        put(request.word(1), new Entry(request.word(2), millisLeft));
        return Script.OK;
    }

    private List<String> setIfMissing(String key, String value) {
        if (exists(key)) {
            return Script.integer(0);
        }
        put(key, new Entry(value, NEVER));
        return Script.integer(1);
    }

    private List<String> append(String key, String text) {
        Entry old = find(key).orElse(new Entry("", NEVER));
        put(key, new Entry(old.value() + text, old.millisLeft()));
        return Script.integer(old.value().length() + text.length());
    }

    private List<String> increment(String key) {
        Entry old = find(key).orElse(new Entry("0", NEVER));
        try {
            long sum = Math.incrementExact(Long.parseLong(old.value()));
            put(key, new Entry(String.valueOf(sum), old.millisLeft()));
            return Script.integer(sum);
        } catch (NumberFormatException | ArithmeticException notAnInteger) {
            return Script.ANY_ERROR;
        }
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

    private List<String> changeDeadline(String key, long millisLeft) {
        if (!exists(key) || (millisLeft == NEVER && !hasDeadline(key))) {
            return Script.integer(0);
        }
        put(key, new Entry(entries.get(key).value(), millisLeft));
        return Script.integer(1);
    }

    private List<String> flush() {
        remove(List.copyOf(entries.keySet()));
        expired.clear();
        return Script.OK;
    }

    private void put(String key, Entry entry) {
        if (entry.millisLeft() > 0) {
            entries.put(key, entry);
            expired.remove(key);
        } else {
            entries.remove(key);
            expired.add(key);
        }
        onChange.accept(key);
    }

    private int remove(List<String> keys) {
        List<String> present = keys.stream().distinct().filter(this::exists).toList();
        present.forEach(entries::remove);
        present.forEach(onChange);
        keys.forEach(expired::remove);
        return present.size();
    }
}
