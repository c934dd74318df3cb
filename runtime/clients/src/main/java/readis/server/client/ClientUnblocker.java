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

/// Ends the waiting of clients that are blocked at a key: their command finds something, their time is over, or CLIENT
/// UNBLOCK ends it. In each case the reply goes to the client's connection, and the client goes on (Redis:
/// `handleClientsBlockedOnKeys`, `handleBlockedClientsTimeout`).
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
    /// @param timeoutReply ends what else a client waits for than keys, and says what it is told when its time is over
    /// @param ended is told of clients that have got a reply without that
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

    /// Serves the clients whose key has something for them now.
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

    /// How long until the next client has waited long enough, in ms; at most `limit`.
    public long untilNextTimeout(long now, long limit) {
        return Math.min(limit, Math.max(0, blocked.nextDeadline() - now));
    }

    /// Unblocks the clients that have waited long enough.
    public void timeOut(long now) {
        blocked.overdue(now).forEach(session -> end(session, timeoutReply.apply(session)));
    }

    /// Unblocks the client called `id`, with an error or as if its time were over. False when it is not blocked.
    boolean unblock(long id, boolean withError) {
        Optional<Session> waiting = clients.session(id).filter(blocked::forget);
        waiting.ifPresent(session -> {
            Reply atTimeout = timeoutReply.apply(session);
            end(session, withError ? UNBLOCKED : atTimeout);
        });
        return waiting.isPresent();
    }

    /// Unblocks a client that has got what it waited for, if it still waits.
    public void serve(Session session, Reply reply) {
        if (blocked.forget(session)) {
            end(session, reply);
        }
    }

    /// Ends the waiting of all clients, and their connections: this server has become a replica, where nothing comes for
    /// them.
    public void disconnectAll() {
        for (Client client : List.copyOf(clients.all())) {
            if (blocked.forget(client.session())) {
                client.session().closeAfterReply();
                end(client.session(), CHANGED);
            }
        }
    }

    /// The client is gone.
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
