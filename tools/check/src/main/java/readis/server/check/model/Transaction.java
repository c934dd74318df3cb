package readis.server.check.model;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The transaction and the watches of client 1. The other clients have none.
final class Transaction {

    static final Set<String> COMMANDS = Set.of("MULTI", "EXEC", "DISCARD", "WATCH", "RESET");
    private static final int MAX_QUEUED = 9;

    private final List<Request> queue = new ArrayList<>();
    private final Set<String> watched = new HashSet<>();
    private boolean isOpen;
    private boolean hasFailed;
    private boolean isOutdated;

    boolean isOpen() {
        return isOpen;
    }

    boolean queues(Request request) {
        return isOpen && request.client() == 1;
    }

    /// Whether all correct servers agree on the outcome.
    boolean isSpecified(Request request, Keys keys) {
        if (!queues(request)) {
            return !mayStoreTheSameEntry(request, keys) || !watched.contains(request.word(1));
        }
        return request.name().matches("EXEC|DISCARD|RESET") || (queue.size() < MAX_QUEUED && !request.setsShortDeadline()
                && !request.name().equals("WATCH"));
    }

    /// Such a request changes nothing, and may or may not trigger a watch.
    private static boolean mayStoreTheSameEntry(Request request, Keys keys) {
        return (request.name().equals("RENAME") && request.word(1).equals(request.word(2)))
                || (request.name().equals("PERSIST") && !keys.hasDeadline(request.word(1)));
    }

    void onChange(String key) {
        isOutdated |= watched.contains(key);
    }

    void onRefusal(Request request) {
        hasFailed |= queues(request);
    }

    List<String> enqueue(Request request) {
        queue.add(request);
        return List.of("QUEUED");
    }

    /// Returns the expected reply to one of [#COMMANDS].
    List<String> run(Request request, Keys keys) {
        switch (request.name()) {
            case "MULTI" -> isOpen = true;
            case "WATCH" -> watched.addAll(request.keys());
            case "RESET" -> {
                reset();
                return List.of("RESET");
            }
            default -> {
                return isOpen ? finish(request, keys) : Script.ANY_ERROR;
            }
        }
        return Script.OK;
    }

    private List<String> finish(Request request, Keys keys) {
        List<String> reply = request.name().equals("DISCARD") ? Script.OK
                : hasFailed ? Script.error("EXECABORT...")
                : isOutdated ? List.of("(nil array)") : Script.array(queue.stream().map(keys::run).toList());
        reset();
        return reply;
    }

    void reset() {
        queue.clear();
        watched.clear();
        isOpen = false;
        hasFailed = false;
        isOutdated = false;
    }
}
