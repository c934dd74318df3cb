package readis.server.check.model;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A server that has just started without keys. It takes a sequence one step at a time.
public final class Model {

    private static final Pattern DISCONNECTS = Pattern.compile("-- client (\\d) disconnects --");
    private static final Pattern SENDS_BYTES = Pattern.compile("-- client (\\d) sends the bytes (\".*\") --");
    private static final Pattern WHOLE_SCAN = Pattern.compile("-- iterate with (SCAN .*) --");
    /// What these do during a transaction, even that of another client, is left out like any fault.
    private static final String COMMANDS_OF_ROLES = "RANDOMKEY|SAVE|BGREWRITEAOF|REPLCONF|ASKING|CLUSTER";

    private final Script script = new Script();
    private final InlineInput input = new InlineInput();
    private final Transactions transactions = new Transactions();
    private final Keys keys = new Keys(transactions::onChange);
    private final Subscribers subscribers = new Subscribers(script);
    private final Waiters waiters = new Waiters(script, keys);
    private final Role role;

    /// @param role as a stage names it
    /// @param start the step that has started the server
    public Model(String role, String start) {
        this.role = switch (role) {
            case "a server" -> new Role.Plain();
            case "a server with a log" -> new LogRole(script, start, this::dropClients);
            case "a master" -> new MasterRole(script, start);
            case "a replica" -> new ReplicaRole(script, keys);
            case "a cluster node" -> new ClusterRole(script, keys);
            default -> throw new IllegalArgumentException("there is no model of " + role);
        };
    }

    /// Returns the lines of a transcript that perform the step and check its outcome, or none if that is not specified.
    ///
    /// @param step a request such as `2> GET a`, or an event such as `-- the master cuts the link --`
    public List<String> apply(String step) {
        Matcher disconnects = DISCONNECTS.matcher(step);
        Matcher bytes = SENDS_BYTES.matcher(step);
        Matcher scan = WHOLE_SCAN.matcher(step);
        if (disconnects.matches()) {
            disconnect(Integer.parseInt(disconnects.group(1)));
        } else if (bytes.matches()) {
            script.add(step);
            input.feed(Integer.parseInt(bytes.group(1)), Script.split(bytes.group(2)).getFirst()).forEach(line ->
                    script.receive(line.client(), line.isMalformed() ? Script.ANY_ERROR : keys.run(line)));
        } else if (scan.matches()) {
            script.add(step, keys.scanned(Request.parse(scan.group(1))));
        } else if ((transactions.isAnyOpen() || !role.perform(step)) && !step.startsWith("-- ")) {
            request(Request.parse(step));
            waiters.serve();
        }
        return script.take();
    }

    private void request(Request request) {
        if (input.isInsideLine(request.client()) || waiters.isWaiting(request.client()) || !isSpecified(request)) {
            return;
        }
        if (request.isMalformed()) {
            refuse(request, "...");
        } else if (subscribers.handles(request)) {
            subscribers.run(request);
        } else {
            Optional<String> refusal = role.refusal(request);
            refusal.ifPresentOrElse(error -> refuse(request, error), () -> run(request));
        }
    }

    private boolean isSpecified(Request request) {
        if (transactions.isAnyOpen() && request.name().matches(COMMANDS_OF_ROLES)) {
            return false;
        }
        if (transactions.isOpen(request) && !role.isSpecifiedInTransaction(request)) {
            return false;
        }
        return transactions.isSpecified(request, keys);
    }

    private void refuse(Request request, String error) {
        transactions.onRefusal(request);
        script.request(request, Script.error(error));
    }

    private void run(Request request) {
        if (transactions.handles(request)) {
            script.request(request, transactions.run(request, keys));
        } else if (waiters.handles(request)) {
            waiters.add(request);
        } else if (request.name().equals("DBSIZE")) {
            // The listings have it, but no track asks for it.
            script.requestUnlessError(request, keys.run(request));
        } else if (keys.hasInvalidTimeForMissingKey(request)) {
            script.requestUnlessError(request, Script.integer(0));
        } else if (keys.appendsNothingToMissingKey(request)) {
            script.request(request, Script.integer(0));
            script.request(new Request(request.client(), List.of("DEL", request.word(1))), Script.range(0, 1));
        } else {
            script.request(request, keys.run(request));
            if (request.setsShortDeadline()) {
                script.awaitExpiry(request.number(request.words().size() - 1));
            }
        }
    }

    private void disconnect(int client) {
        subscribers.disconnect(client);
        transactions.forget(client);
        input.forget(client);
        role.forget(client);
    }

    private void dropClients() {
        transactions.forgetAll();
        subscribers.forgetAll();
        waiters.forgetAll();
    }
}
