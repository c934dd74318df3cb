package readis.cluster;

import java.util.Optional;
import readis.protocol.Request;
import readis.protocol.command.Session;

/// A client's ASKING and READONLY flags, and the slot of its running request.
final class ClusterClient {

    private static final Session.Attachment<ClusterClient> ATTACHMENT = new Session.Attachment<>(ClusterClient::new);

    private boolean asksNext;
    /// The request that ASKING applies to. A postponed request passes the gate again, and is recognized by its identity.
    private Optional<Request> asked = Optional.empty();
    private boolean isReadOnly;
    private int slot = RequestedSlot.NONE;

    static ClusterClient of(Session session) {
        return session.attached(ATTACHMENT);
    }

    /// ASKING: the next request follows an ASK redirection.
    void setAsksNext(boolean value) {
        asksNext = value;
    }

    /// Starts a top-level request.
    ///
    /// @param continues whether it continues the previous one, as in a transaction or after blocking
    @SuppressWarnings("ReferenceEquality")
    void begin(Request request, boolean continues) {
        boolean asks = asksNext || asked.isPresent() && (continues || asked.get() == request);
        asked = asks ? Optional.of(request) : Optional.empty();
        asksNext = false;
        slot = RequestedSlot.NONE;
    }

    boolean isAsking() {
        return asked.isPresent();
    }

    /// READONLY and READWRITE: whether the client accepts reads from a replica.
    void setReadOnly(boolean value) {
        isReadOnly = value;
    }

    boolean isReadOnly() {
        return isReadOnly;
    }

    /// The slot of the keys that the running request has accessed so far.
    int slot() {
        return slot;
    }

    void setSlot(int number) {
        slot = number;
    }

    void reset() {
        asksNext = false;
        asked = Optional.empty();
        isReadOnly = false;
    }
}
