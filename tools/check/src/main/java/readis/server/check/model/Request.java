package readis.server.check.model;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A client's command. Its words hold one byte per character.
record Request(int client, List<String> words) {

    private static final int ANY = Integer.MAX_VALUE;
    private static final int ALL_BUT_LAST = -1;

    /// The least and the greatest number of a command's arguments, and how many of the first ones are keys.
    private record Syntax(int min, int max, int keys) {
    }

    private static final Map<String, Syntax> COMMANDS = Stream.of(
                    Map.entry("RANDOMKEY DBSIZE FLUSHDB MULTI EXEC DISCARD UNWATCH RESET ASKING", new Syntax(0, 0, 0)),
                    Map.entry("PING", new Syntax(0, 1, 0)),
                    Map.entry("ECHO KEYS", new Syntax(1, 1, 0)),
                    Map.entry("PUBLISH", new Syntax(2, 2, 0)),
                    Map.entry("SCAN SUBSCRIBE UNSUBSCRIBE PSUBSCRIBE PUNSUBSCRIBE", new Syntax(1, ANY, 0)),
                    Map.entry("GET INCR PERSIST TTL PTTL TYPE LLEN ZCARD", new Syntax(1, 1, 1)),
                    Map.entry("LPOP", new Syntax(1, 2, 1)),
                    Map.entry("SETNX APPEND EXPIRE PEXPIRE PEXPIREAT ZSCORE ZRANK", new Syntax(2, 2, 1)),
                    Map.entry("SET RPUSH LPUSH ZREM", new Syntax(2, ANY, 1)),
                    Map.entry("LRANGE ZRANGE", new Syntax(3, 3, 1)),
                    Map.entry("ZADD", new Syntax(3, ANY, 1)),
                    Map.entry("RENAME", new Syntax(2, 2, 2)),
                    Map.entry("DEL MGET WATCH", new Syntax(1, ANY, ANY)),
                    Map.entry("BLPOP", new Syntax(2, ANY, ALL_BUT_LAST)))
            .flatMap(row -> Stream.of(row.getKey().split(" ")).map(name -> Map.entry(name, row.getValue())))
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    /// No number of arguments is enough.
    private static final Syntax UNKNOWN = new Syntax(ANY, ANY, 0);

    /// Parses `2> GET a`, or `GET a` for client 1. Words may be quoted as for redis-cli.
    static Request parse(String step) {
        List<String> words = Script.split(step);
        return words.getFirst().matches("\\d>")
                ? new Request(step.charAt(0) - '0', words.subList(1, words.size())) : new Request(1, words);
    }

    String name() {
        return words.getFirst().toUpperCase(Locale.ROOT);
    }

    String word(int index) {
        return words.get(index);
    }

    List<String> arguments() {
        return words.subList(1, words.size());
    }

    /// @throws NumberFormatException if the word is not an integer of 64 bits
    long number(int index) {
        return Long.parseLong(word(index));
    }

    String command() {
        return words.stream().map(Script::quoteIfNeeded).collect(Collectors.joining(" "));
    }

    boolean isWrite() {
        return name().matches("SET|DEL|INCR|SETNX|APPEND|RENAME|P?EXPIRE|PEXPIREAT|PERSIST|FLUSHDB")
                || name().matches("[LR]PUSH|B?LPOP|ZADD|ZREM");
    }

    /// Whether the command is unknown, or has the wrong number of arguments.
    boolean isMalformed() {
        return arguments().size() < syntax().min() || hasExtraArguments();
    }

    boolean hasExtraArguments() {
        return arguments().size() > syntax().max();
    }

    List<String> keys() {
        int count = syntax().keys() == ALL_BUT_LAST ? arguments().size() - 1 : syntax().keys();
        return arguments().stream().limit(count).toList();
    }

    boolean hasValidTimeout() {
        return words.getLast().matches("\\d+(\\.\\d+)?");
    }

    /// Whether it sets a deadline that the checker waits for. All other deadlines are past, or outlast the stage.
    boolean setsShortDeadline() {
        return command().matches("(?i)(SET \\S+ \\S+ PX|PEXPIRE \\S+) [1-9]\\d{0,2}");
    }

    private Syntax syntax() {
        return COMMANDS.getOrDefault(name(), UNKNOWN);
    }
}
