package readis.client;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import readis.protocol.Reply;
import readis.protocol.Request;

/// Asks the server for its documentation when it is first needed, and once.
///
/// Inside MULTI it does not ask: COMMAND DOCS would be queued into the person's transaction.
final class Documentation implements Supplier<CommandDocs> {

    private final Dialogue dialogue;
    private final BooleanSupplier mayAsk;
    private Optional<CommandDocs> docs = Optional.empty();

    Documentation(Dialogue dialogue) {
        this(dialogue, () -> dialogue.isConnected() && !dialogue.isInTransaction());
    }

    /// @param mayAsk whether a request may be sent now
    Documentation(Dialogue dialogue, BooleanSupplier mayAsk) {
        this.dialogue = dialogue;
        this.mayAsk = mayAsk;
    }

    /// The documentation, or none as long as it cannot be had.
    @Override
    public CommandDocs get() {
        if (docs.isEmpty() && mayAsk.getAsBoolean()) {
            docs = dialogue.ask(Request.of("COMMAND", "DOCS")).map(CommandDocs::of);
            if (dialogue.wasInterrupted()) {
                // Asking again would block every prompt for as long as the server does not reply.
                docs = Optional.of(CommandDocs.NONE);
            }
        }
        return known();
    }

    /// The documentation that has been fetched so far.
    CommandDocs known() {
        return docs.orElse(CommandDocs.NONE);
    }

    /// Notes a reply to the person: after a login, a server that refused may tell more, and a module brings commands.
    void heard(Request request, Reply reply) {
        boolean login = request.name().equalsIgnoreCase("auth") || request.name().equalsIgnoreCase("hello");
        if (login && !(reply instanceof Reply.Error)) {
            docs = docs.filter(known -> !known.commands().isEmpty());
        }
        if (request.name().equalsIgnoreCase("module") && reply.equals(Reply.OK)) {
            forget();
        }
    }

    /// Makes the next [#get()] ask again, because the available commands may have changed.
    void forget() {
        docs = Optional.empty();
    }
}
