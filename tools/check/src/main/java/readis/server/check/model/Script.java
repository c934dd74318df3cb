package readis.server.check.model;

import java.util.ArrayList;
import java.util.List;

/// The lines of a transcript, in the notation of `docs/check.md`.
final class Script {

    static final List<String> OK = List.of("OK");
    static final List<String> NIL = List.of("(nil)");
    static final List<String> ANY_ERROR = error("...");

    private static final int INLINE_CLIENT = 4;
    private static final long EXPIRY_MARGIN_MILLIS = 10;

    private final List<String> lines = new ArrayList<>();
    private long pauseMillis;

    static List<String> integer(long value) {
        return List.of("(integer) " + value);
    }

    static List<String> bulk(String text) {
        return List.of('"' + text + '"');
    }

    static List<String> error(String text) {
        return List.of("(error) " + text);
    }

    /// At most nine elements, which is all that the notation allows.
    static List<String> array(List<List<String>> elements) {
        return numbered(elements, ") ");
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
                prefix = "   ";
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
            add("-- client %s receives --".formatted(INLINE_CLIENT), reply);
        } else {
            add((request.client() == 1 ? "> " : request.client() + "> ") + request.command(), reply);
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
