package readis.server.check.model;

import java.util.List;
import java.util.Set;

/// A client's command, whose words need no quotes.
record Request(int client, List<String> words) {

    private static final Set<String> WRITES =
            Set.of("SET", "DEL", "INCR", "SETNX", "APPEND", "RENAME", "EXPIRE", "PEXPIRE", "PERSIST", "FLUSHDB");
    private static final long SHORT_MILLIS = 1000;

    /// Parses `2> GET a`, or `GET a` for client 1.
    static Request parse(String step) {
        List<String> words = List.of(step.split(" "));
        return words.getFirst().matches("\\d>")
                ? new Request(step.charAt(0) - '0', words.subList(1, words.size())) : new Request(1, words);
    }

    String name() {
        return words.getFirst();
    }

    String word(int index) {
        return words.get(index);
    }

    long number(int index) {
        return Long.parseLong(word(index));
    }

    String command() {
        return String.join(" ", words);
    }

    boolean isWrite() {
        return WRITES.contains(name());
    }

    List<String> keys() {
        return switch (name()) {
            case "DEL", "MGET", "RENAME", "WATCH" -> words.subList(1, words.size());
            case "GET", "SET", "INCR", "SETNX", "APPEND", "EXPIRE", "PEXPIRE", "PERSIST", "TTL", "PTTL" -> List.of(word(1));
            default -> List.of();
        };
    }

    /// Whether it sets a deadline that the checker waits for. All other deadlines are past, or outlast the stage.
    boolean setsShortDeadline() {
        return command().matches("(SET .* PX|PEXPIRE .*) [1-9]\\d*") && number(words.size() - 1) < SHORT_MILLIS;
    }
}
