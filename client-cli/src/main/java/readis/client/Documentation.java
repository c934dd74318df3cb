package readis.client;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import readis.protocol.Reply;
import readis.protocol.Request;

/// Caches the server's documentation, and keeps it until a newer one has arrived.
///
/// A redirection, a restart or another client's MODULE LOAD can outdate the cache unnoticed, so HELP asks the server again
/// before it denies a topic. Inside MULTI it does not ask: COMMAND DOCS would be queued into the person's transaction.
final class Documentation {

    /// What became of COMMAND DOCS. After a refusal or Ctrl-C, asking at every prompt could block each of them.
    private enum Query { DUE, FAILED, ANSWERED }

    private final Dialogue dialogue;
    private final BooleanSupplier mayAsk;
    private CommandDocs docs = CommandDocs.NONE;
    private Query query = Query.DUE;
    private boolean isFetching;

    Documentation(Dialogue dialogue) {
        this(dialogue, () -> dialogue.isConnected() && !dialogue.isInTransaction());
    }

    /// @param mayAsk whether a request may be sent now
    Documentation(Dialogue dialogue, BooleanSupplier mayAsk) {
        this.dialogue = dialogue;
        this.mayAsk = mayAsk;
    }

    void fetchIfDue() {
        if (query == Query.DUE) {
            boolean _ = fetch();
        }
    }

    /// The documentation for HELP `topic`. It is empty if the cache lacks the topic and the server cannot confirm that.
    CommandDocs about(List<String> topic) {
        if (query == Query.ANSWERED && docs.covers(topic)) {
            return docs;
        }
        return fetch() || docs.covers(topic) ? docs : CommandDocs.NONE;
    }

    /// Returns whether the documentation has arrived.
    private boolean fetch() {
        if (!mayAsk.getAsBoolean()) {
            return false;
        }
        isFetching = true;
        Optional<Reply> reply = dialogue.ask(Request.of("COMMAND", "DOCS"));
        isFetching = false;
        Optional<CommandDocs> fetched = reply.map(CommandDocs::of).filter(found -> !found.commands().isEmpty());
        if (fetched.isPresent()) {
            docs = fetched.get();
            query = Query.ANSWERED;
        } else if (reply.isPresent() || dialogue.wasInterrupted()) {
            query = Query.FAILED;
        }
        return fetched.isPresent();
    }

    boolean isFetching() {
        return isFetching;
    }

    /// The documentation that has been fetched so far.
    CommandDocs known() {
        return docs;
    }

    /// Notes a reply to the person: after a login, a server that refused may tell more, and a module brings commands.
    void heard(Request request, Reply reply) {
        boolean login = request.name().equalsIgnoreCase("auth") || request.name().equalsIgnoreCase("hello");
        if (login && !(reply instanceof Reply.Error) && query == Query.FAILED) {
            markOutdated();
        }
        if (request.name().equalsIgnoreCase("module") && reply.equals(Reply.OK)) {
            markOutdated();
        }
    }

    /// Makes the next prompt or HELP ask again, because the available commands may have changed.
    void markOutdated() {
        query = Query.DUE;
    }
}
