package readis.server.check.model;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import readis.protocol.Bytes;
import readis.protocol.InlineWords;

/// The lines of a transcript, in the notation of `docs/course/check.md`.
final class Script {

    static final List<String> OK = List.of("OK");
    static final List<String> NIL = List.of("(nil)");
    static final List<String> NIL_ARRAY = List.of("(nil array)");
    static final List<String> ANY_ERROR = error("...");

    private static final int INLINE_CLIENT = 4;
    private static final long EXPIRY_MARGIN_MILLIS = 10;

    private final List<String> lines = new ArrayList<>();
    private long pauseMillis;

    static List<String> integer(long value) {
        return List.of("(integer) " + value);
    }

    static List<String> bulk(String text) {
        return List.of(quote(text));
    }

    static List<String> range(long min, long max) {
        return min == max ? integer(min) : List.of("(integer from) " + min + " to " + max);
    }

    /// Splits a line with redis-cli's quoting rules.
    static List<String> split(String line) {
        return InlineWords.split(Bytes.ofLatin1(line)).orElseThrow().stream().map(Bytes::toLatin1).toList();
    }

    static String quoteIfNeeded(String word) {
        return word.matches("[!-~&&[^\"'\\\\]]+") ? word : quote(word);
    }

    /// The result has no spaces.
    private static String quote(String text) {
        return text.chars().mapToObj(next -> switch (next) {
            case '"', '\\' -> "\\" + Character.toString(next);
            case '\r' -> "\\r";
            case '\n' -> "\\n";
            default -> next > ' ' && next <= '~' ? Character.toString(next) : "\\x%02x".formatted(next);
        }).collect(Collectors.joining("", "\"", "\""));
    }

    static List<String> error(String text) {
        return List.of("(error) " + text);
    }

    static boolean isError(List<String> reply) {
        return reply.getFirst().startsWith("(error) ");
    }

    static List<String> array(List<List<String>> elements) {
        return numbered(elements, ") ");
    }

    static List<String> bulks(List<String> texts) {
        return array(texts.stream().map(Script::bulk).toList());
    }

    static List<String> inAnyOrder(List<String> texts) {
        return numbered(texts.stream().map(Script::bulk).toList(), "~ ");
    }

    private static List<String> numbered(List<List<String>> elements, String mark) {
        List<String> numbered = new ArrayList<>();
        for (int i = 0; i < elements.size(); i++) {
            String prefix = (i + 1) + mark;
            for (String line : elements.get(i)) {
                numbered.add(prefix + line);
                prefix = " ".repeat(prefix.length());
            }
        }
        return elements.isEmpty() ? List.of("(empty array)") : numbered;
    }

    void add(String step) {
        add(step, List.of());
    }

    void add(String step, List<String> body) {
        if (pauseMillis > 0) {
            lines.add("-- " + (pauseMillis + EXPIRY_MARGIN_MILLIS) + " ms pass --");
            pauseMillis = 0;
        }
        lines.add(step);
        lines.addAll(body);
    }

    void request(Request request, List<String> reply) {
        if (request.client() == INLINE_CLIENT) {
            add("-- client %s sends the bytes \"%s\\r\\n\" --".formatted(INLINE_CLIENT, request.command()));
            receive(INLINE_CLIENT, reply);
        } else {
            add((request.client() == 1 ? "> " : request.client() + "> ") + request.command(), reply);
        }
    }

    /// For a request that changes nothing, and that a correct server may also refuse. Client 1 sends it.
    void requestUnlessError(Request request, List<String> reply) {
        add("-- unless " + request.command() + " is an error --",
                List.of("  > " + request.command(), "  " + reply.getFirst()));
    }

    void receive(int client, List<String> message) {
        add("-- client " + client + " receives --", message);
    }

    void receiveInAnyOrder(int client, List<List<String>> messages) {
        if (!messages.isEmpty()) {
            add("-- client " + client + " receives in any order --", array(messages));
        }
    }

    /// For a change that the server may notice a little later.
    void poll(String command, List<String> reply) {
        add("-- repeat " + command + " until the reply is --", reply);
    }

    /// Lets a short deadline pass before the next step, so that no reply depends on the server's speed.
    void awaitExpiry(long millis) {
        pauseMillis = millis;
    }

    /// A short deadline passes after the kill, so that the log has no DEL for that key.
    void kill() {
        lines.add("-- kill -9 --");
    }

    /// Returns the lines that were added since the last call.
    List<String> take() {
        List<String> taken = List.copyOf(lines);
        lines.clear();
        return taken;
    }
}
