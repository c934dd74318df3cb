package readis.server.check.model;

import java.util.ArrayList;
import java.util.List;

/// The clients that wait in BLPOP, in order of arrival. Their timeouts outlast the stage.
final class Waiters {

    /// The lower numbers must stay free for the steps of a [Role].
    private static final int FIRST_CLIENT = 5;

    private final Script script;
    private final Keys keys;
    private final List<Request> waiting = new ArrayList<>();

    Waiters(Script script, Keys keys) {
        this.script = script;
        this.keys = keys;
    }

    boolean isWaiting(int client) {
        return waiting.stream().anyMatch(request -> request.client() == client);
    }

    /// Whether the request would wait outside a transaction.
    boolean handles(Request request) {
        return request.name().equals("BLPOP") && request.hasValidTimeout()
                && request.keys().stream().noneMatch(keys::exists);
    }

    /// Leaves out a wait for several keys: if a transaction fills two of them, either may serve it.
    void add(Request request) {
        if (request.client() >= FIRST_CLIENT && request.keys().size() == 1) {
            waiting.add(request);
            script.add("-- client " + request.client() + " waits in " + request.command() + " --");
        }
    }

    /// Called after each request.
    void serve() {
        for (Request request : List.copyOf(waiting)) {
            if (keys.type(request.word(1)).equals("list")) {
                waiting.remove(request);
                script.receive(request.client(), keys.run(request));
            }
        }
    }

    void forgetAll() {
        waiting.clear();
    }
}
