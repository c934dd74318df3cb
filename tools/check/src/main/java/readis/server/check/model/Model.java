package readis.server.check.model;

import java.util.List;
import java.util.Optional;

/// A server that has just started without keys. It takes a sequence one step at a time.
public final class Model {

    private final Script script = new Script();
    private final Transaction transaction = new Transaction();
    private final Keys keys = new Keys(transaction::onChange);
    private final Subscriber subscriber = new Subscriber(script);
    private final Role role;

    /// @param role as a stage names it
    /// @param start the step that has started the server
    public Model(String role, String start) {
        this.role = switch (role) {
            case "a server with a log" -> new LogRole(script, start, this::dropClients);
            case "a master" -> new MasterRole(script);
            case "a replica" -> new ReplicaRole(script, keys);
            case "a cluster node" -> new ClusterRole(script, keys);
            default -> throw new IllegalArgumentException("there is no model of " + role);
        };
    }

    /// Returns the lines of a transcript that perform the step and check its outcome, or none if that is not specified.
    ///
    /// @param step a request such as `2> GET a`, or an event such as `-- the master cuts the link --`
    public List<String> apply(String step) {
        if (transaction.isOpen()) {
            // Only requests for keys interleave with a transaction. What a fault does to one is not specified.
            Request request = Request.parse(step);
            if (!request.keys().isEmpty() || request.name().matches("FLUSHDB|KEYS|SCAN|EXEC|DISCARD|RESET")) {
                run(request);
            }
        } else if (step.equals(Subscriber.DISCONNECTS)) {
            subscriber.disconnect();
        } else if (!role.perform(step)) {
            run(Request.parse(step));
        }
        return script.take();
    }

    private void run(Request request) {
        if (!transaction.isSpecified(request, keys)) {
            return;
        }
        if (subscriber.handles(request)) {
            subscriber.run(request);
            return;
        }
        Optional<String> refusal = role.refusal(request);
        if (refusal.isPresent()) {
            transaction.onRefusal(request);
            script.request(request, Script.error(refusal.get()));
        } else if (Transaction.COMMANDS.contains(request.name())) {
            script.request(request, transaction.run(request, keys));
        } else if (transaction.queues(request)) {
            script.request(request, transaction.enqueue(request));
        } else {
            script.request(request, keys.run(request));
            if (request.setsShortDeadline()) {
                script.awaitExpiry(request.number(request.words().size() - 1));
            }
        }
    }

    private void dropClients() {
        transaction.reset();
        subscriber.reset();
    }
}
