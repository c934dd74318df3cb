package readis.server.client;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Session;
import readis.storage.BlockedClients;

/// Unblocks clients when a key becomes ready, their timeout expires, or CLIENT UNBLOCK is called. The reply is sent and the
/// client resumes (Redis: `handleClientsBlockedOnKeys`, `handleBlockedClientsTimeout`).
///
/// Owned by the command thread.
public final class ClientUnblocker {

    private static final Reply UNBLOCKED = Reply.error("UNBLOCKED client unblocked via CLIENT UNBLOCK");

    private static final Reply CHANGED = Reply.error("UNBLOCKED force unblock from blocking operation, instance state "
            + "changed (master -> replica?)");

    private final BlockedClients blocked;
    private final Clients clients;
    private final BlockedClients.Door retry;
    private final Function<Session, Reply> timeoutReply;
    private final BiConsumer<Session, Reply> ended;

    /// @param run runs the command of a blocked client again; a pause may postpone it
    /// @param timeoutReply cancels a wait for something other than keys, and returns the reply for a timeout
    /// @param ended is notified of clients that are unblocked without running their command again
    public ClientUnblocker(BlockedClients blocked, Clients clients, BiFunction<Session, Request, Reply> run,
            Function<Session, Reply> timeoutReply, BiConsumer<Session, Reply> ended) {
        this.blocked = blocked;
        this.clients = clients;
        this.timeoutReply = timeoutReply;
        this.ended = ended;
        this.retry = (session, request) -> {
            Reply reply = run.apply(session, request);
            if (session.isBlocked() || ClientState.of(session).isPostponed()) {
                clients.find(session.id()).ifPresent(client -> client.connection().reply(Reply.NONE));
            } else {
                send(session, reply);
            }
        };
    }

    /// Serves the clients whose keys are ready.
    public void serve() {
        blocked.serve(retry);
    }

    /// Whether a client is blocked.
    public boolean isNeeded() {
        return blocked.count() > 0;
    }

    /// How many clients are blocked.
    int count() {
        return blocked.count();
    }

    /// The time until the next timeout, in ms; at most `limit`.
    public long untilNextTimeout(long now, long limit) {
        return Math.min(limit, Math.max(0, blocked.nextDeadline() - now));
    }

    /// Unblocks the clients that have timed out.
    public void timeOut(long now) {
        blocked.overdue(now).forEach(session -> end(session, timeoutReply.apply(session)));
    }

    /// Unblocks client `id`, with an error or as if it had timed out. Returns false if it is not blocked.
    boolean unblock(long id, boolean withError) {
        Optional<Session> waiting = clients.session(id).filter(blocked::forget);
        waiting.ifPresent(session -> {
            Reply atTimeout = timeoutReply.apply(session);
            end(session, withError ? UNBLOCKED : atTimeout);
        });
        return waiting.isPresent();
    }

    /// Unblocks a client whose condition is met, if it is still blocked.
    public void serve(Session session, Reply reply) {
        if (blocked.forget(session)) {
            end(session, reply);
        }
    }

    /// Unblocks and disconnects all blocked clients, because this server has become a replica and cannot serve them.
    public void disconnectAll() {
        for (Client client : List.copyOf(clients.all())) {
            if (blocked.forget(client.session())) {
                client.session().closeAfterReply();
                end(client.session(), CHANGED);
            }
        }
    }

    /// Removes a disconnected client.
    void forget(Session session) {
        blocked.forget(session);
    }

    private void end(Session session, Reply reply) {
        ended.accept(session, reply);
        send(session, reply);
    }

    private void send(Session session, Reply reply) {
        clients.find(session.id()).ifPresent(client -> client.connection().reply(client.state().filtered(reply)));
    }
}
