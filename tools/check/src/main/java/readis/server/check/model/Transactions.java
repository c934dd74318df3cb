package readis.server.check.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The transactions and the watches of all clients.
final class Transactions {

    private static final String NEVER_QUEUED = "MULTI|EXEC|DISCARD|WATCH|RESET";
    /// Queuing these has no outcome that all correct servers share, or none that is one reply.
    private static final String LEFT_OUT = "WATCH|DBSIZE|PUBLISH|P?(UN)?SUBSCRIBE";

    private static final class State {
        final List<Request> queue = new ArrayList<>();
        final Set<String> watched = new HashSet<>();
        boolean isOpen;
        boolean hasFailed;
        boolean isOutdated;
    }

    private final Map<Integer, State> clients = new HashMap<>();

    boolean isAnyOpen() {
        return clients.values().stream().anyMatch(state -> state.isOpen);
    }

    boolean isOpen(Request request) {
        return stateOf(request).isOpen;
    }

    /// Whether all correct servers agree on the outcome.
    boolean isSpecified(Request request, Keys keys) {
        if (stateOf(request).isOpen) {
            // Redis queues an extra argument of a command that has options.
            return !request.setsShortDeadline() && !request.name().matches(LEFT_OUT) && !request.hasExtraArguments();
        }
        return request.isMalformed() || !mayStoreTheSameEntry(request, keys)
                || clients.values().stream().noneMatch(state -> state.watched.contains(request.word(1)));
    }

    /// Such a request changes nothing, and may or may not trigger a watch.
    private static boolean mayStoreTheSameEntry(Request request, Keys keys) {
        return (request.name().equals("RENAME") && request.word(1).equals(request.word(2)))
                || (request.name().equals("PERSIST") && !keys.hasDeadline(request.word(1)))
                || request.command().matches("(?i)LPOP \\S+ 0")
                || new SortedSets(keys).addsNothing(request);
    }

    void onChange(String key) {
        clients.values().forEach(state -> state.isOutdated |= state.watched.contains(key));
    }

    void onRefusal(Request request) {
        stateOf(request).hasFailed |= stateOf(request).isOpen;
    }

    boolean handles(Request request) {
        return stateOf(request).isOpen || request.name().matches(NEVER_QUEUED + "|UNWATCH");
    }

    /// Returns the expected reply.
    List<String> run(Request request, Keys keys) {
        State state = stateOf(request);
        if (state.isOpen && !request.name().matches(NEVER_QUEUED)) {
            state.queue.add(request);
            return List.of("QUEUED");
        }
        switch (request.name()) {
            case "MULTI" -> {
                if (state.isOpen) {
                    return Script.ANY_ERROR;
                }
                state.isOpen = true;
            }
            case "WATCH" -> state.watched.addAll(request.keys());
            case "UNWATCH" -> forget(request.client());
            case "RESET" -> {
                forget(request.client());
                return List.of("RESET");
            }
            default -> {
                return state.isOpen ? finish(request, state, keys) : Script.ANY_ERROR;
            }
        }
        return Script.OK;
    }

    private List<String> finish(Request request, State state, Keys keys) {
        forget(request.client());
        return request.name().equals("DISCARD") ? Script.OK
                : state.hasFailed ? Script.error("EXECABORT...")
                : state.isOutdated ? Script.NIL_ARRAY
                : Script.array(state.queue.stream()
                        .map(queued -> queued.name().equals("UNWATCH") ? Script.OK : keys.run(queued)).toList());
    }

    void forget(int client) {
        clients.remove(client);
    }

    void forgetAll() {
        clients.clear();
    }

    private State stateOf(Request request) {
        return clients.computeIfAbsent(request.client(), _ -> new State());
    }
}
