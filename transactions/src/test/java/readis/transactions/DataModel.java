package readis.transactions;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.Errors;

/// The strings of [TransactionModel], with a log of the keys that have changed. A *place* is written like `0:a`.
final class DataModel {

    private record Held(String value, long deadline) {
    }

    private static final long NEVER = Long.MAX_VALUE;

    private final Map<String, Held> values = new TreeMap<>();
    private final List<String> changes = new ArrayList<>();
    private long now;

    void pass(long milliseconds) {
        now += milliseconds;
    }

    int changeCount() {
        return changes.size();
    }

    boolean hasChangedSince(int changeCount, String place) {
        return changes.subList(changeCount, changes.size()).contains(place);
    }

    /// Active expiry changes nothing that a client can see.
    void cause(Step.Event event) {
        if (event == Step.Event.EVICTION) {
            List.of("0:a", "1:a").forEach(place -> answerAbout(place, new String[] {"DEL"}));
        } else if (event == Step.Event.FULL_SYNC) {
            flushAll();
            put("0:a", "x", NEVER);
        }
    }

    void flushAll() {
        flush(0);
        flush(1);
    }

    private Optional<Held> living(String place) {
        return Optional.ofNullable(values.get(place)).filter(held -> held.deadline >= now);
    }

    Reply answerAbout(String place, String[] words) {
        Optional<Held> held = living(place);
        String value = held.map(Held::value).orElse("");
        long deadline = held.map(Held::deadline).orElse(NEVER);
        return switch (words[0]) {
            case "GET" -> held.isEmpty() ? Reply.NULL : Reply.bulk(value);
            case "SET" -> {
                put(place, words[2], words.length > 3 ? now + Long.parseLong(words[4]) : NEVER);
                yield Reply.OK;
            }
            case "APPEND" -> {
                put(place, value + words[2], deadline);
                yield Reply.integer(value.length() + 1);
            }
            case "INCR" -> increment(place, held.isEmpty() ? "0" : value, deadline);
            case "DEL" -> {
                held.ifPresent(_ -> changes.add(place));
                values.remove(place);
                yield Reply.flag(held.isPresent());
            }
            default -> throw new AssertionError("not modelled: " + words[0]);
        };
    }

    private Reply increment(String place, String value, long deadline) {
        if (value.contains("x")) {
            return Errors.NOT_AN_INTEGER;
        }
        long number;
        try {
            number = Math.addExact(Long.parseLong(value), 1);
        } catch (NumberFormatException tooLong) {
            return Errors.NOT_AN_INTEGER;
        }
        put(place, String.valueOf(number), deadline);
        return Reply.integer(number);
    }

    private void put(String place, String value, long deadline) {
        values.put(place, new Held(value, deadline));
        changes.add(place);
    }

    void flush(int database) {
        values.keySet().stream().filter(place -> place.startsWith(database + ":")).filter(this::isThere)
                .forEach(changes::add);
        values.keySet().removeIf(place -> place.startsWith(database + ":"));
    }

    boolean isThere(String place) {
        return living(place).isPresent();
    }

    void swap() {
        Map<String, Held> swapped = new TreeMap<>();
        for (String key : List.of("a", "b", "c")) {
            String one = "0:" + key;
            String other = "1:" + key;
            if (isThere(one) || isThere(other)) {
                changes.addAll(List.of(one, other));
            }
            Optional.ofNullable(values.get(one)).ifPresent(held -> swapped.put(other, held));
            Optional.ofNullable(values.get(other)).ifPresent(held -> swapped.put(one, held));
        }
        values.clear();
        values.putAll(swapped);
    }

    /// The values of the keys that have not expired.
    Map<String, Bytes> contents() {
        Map<String, Bytes> contents = new TreeMap<>();
        values.keySet().forEach(place -> living(place).ifPresent(held -> contents.put(place, Bytes.of(held.value))));
        return contents;
    }
}
