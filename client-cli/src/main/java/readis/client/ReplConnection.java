package readis.client;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import readis.protocol.Reply;
import readis.protocol.Request;

/// A connection on which each request has exactly one reply, even while it is subscribed.
///
/// Messages and confirmations go to a consumer, in the order of their arrival, and a request that got only confirmations
/// is answered by [Reply#NONE]. It infers only what it needs for that, and the server's role. The login, the database and
/// the transaction belong to the [Dialogue].
///
/// Used by one thread at a time, except for [#close()].
final class ReplConnection implements Connection {

    private static final Reply QUEUED = Reply.simple("QUEUED");
    private static final int MAX_POLLS_PER_REQUEST = 100;

    private final Connection wire;
    private final Consumer<Reply> pushes;
    private final Supplier<Prompt> state;
    private final Subscriptions subscriptions = new Subscriptions();
    private final ServerRole role = new ServerRole();
    /// The results that did not fit into EXEC's array, until they are polled.
    private final Deque<Reply> overflow = new ArrayDeque<>();
    private final List<Reply> lastResults = new ArrayList<>();

    private Optional<Request> unanswered = Optional.empty();
    /// Why the connection failed between two commands. The [Dialogue] sees it when it next polls.
    private Optional<IOException> failure = Optional.empty();
    private boolean isResp3;
    private boolean mayHaveOneShotFlag;
    private int pollsSinceRequest;

    ReplConnection(Connection wire, Consumer<Reply> pushes, Supplier<Prompt> state) {
        this.wire = wire;
        this.pushes = pushes;
        this.state = state;
    }

    boolean isSubscribed() {
        return failure.isEmpty() && !subscriptions.isEmpty();
    }

    /// Whether the last command may apply to the next one, as ASKING and CLIENT CACHING do. The latter outlasts other
    /// CLIENT commands.
    boolean mayHaveOneShotFlag() {
        return mayHaveOneShotFlag;
    }

    /// If the connection is lost, the user's next command reconnects.
    void queryRoleIfDue() {
        if (!role.isQueryDue()) {
            return;
        }
        try {
            send(ReplicaStatus.QUESTION);
            Reply _ = receive();
        } catch (IOException lost) {
            failure = Optional.of(lost);
        }
    }

    /// Shows the role that `earlier` had, until the server reports one.
    void assumeRoleOf(ReplConnection earlier) {
        role.assume(earlier.role.text());
    }

    String prompt() {
        return state.get().text(role.text() + (isSubscribed() ? "(subscribed mode)" : ""));
    }

    @Override
    public void send(Request request) throws IOException {
        unanswered = Optional.of(request);
        mayHaveOneShotFlag = request.name().equalsIgnoreCase("asking") || request.name().equalsIgnoreCase("client");
        pollsSinceRequest = 0;
        wire.send(request);
    }

    @Override
    public Reply receive() throws IOException {
        // MONITOR's lines follow its reply.
        if (unanswered.isEmpty()) {
            return wire.receive();
        }
        Request request = unanswered.get();
        unanswered = Optional.empty();
        return replyTo(request);
    }

    private Reply replyTo(Request request) throws IOException {
        int missing = subscriptions.repliesTo(request);
        while (missing > 0) {
            Reply reply = wire.receive();
            if (subscriptions.confirms(reply, request)) {
                missing--;
            } else if (!isPush(reply)) {
                track(request, reply);
                return reply;
            }
            subscriptions.update(reply);
            pushes.accept(reply);
        }
        return Reply.NONE;
    }

    /// RESP2 has no push type. Instead, a subscriber may send only commands whose replies cannot be mistaken for one.
    private boolean isPush(Reply reply) {
        return reply instanceof Reply.Push || !isResp3 && isSubscribed() && subscriptions.looksLikePush(reply);
    }

    private void track(Request request, Reply reply) throws IOException {
        if (request.name().equalsIgnoreCase("exec") && reply instanceof Reply.Array(List<Reply> results)) {
            trackTransaction(results);
            return;
        }
        role.observe(request, reply);
        if (reply instanceof Reply.Error || reply.equals(QUEUED)) {
            return;
        }
        switch (request.name().toLowerCase().toLatin1()) {
            case "hello" -> isResp3 = reply instanceof Reply.Map;
            case "reset" -> {
                isResp3 = false;
                subscriptions.clear();
            }
            default -> { }
        }
    }

    /// EXEC's array has one item per queued request, but `SUBSCRIBE a b` yields two. The last results then follow the array.
    private void trackTransaction(List<Reply> items) throws IOException {
        List<Request> requests = state.get().transaction().orElse(List.of());
        lastResults.clear();
        if (items.size() == requests.size()) {
            Deque<Reply> results = new ArrayDeque<>(items);
            for (Request request : requests) {
                lastResults.add(trackResults(request, results));
            }
        }
    }

    /// Returns the result of `request`, or [Reply#NONE] if it got only confirmations.
    private Reply trackResults(Request request, Deque<Reply> results) throws IOException {
        for (int missing = subscriptions.repliesTo(request); missing > 0; missing--) {
            Reply result = results.isEmpty() ? receiveOverflow() : results.remove();
            if (!subscriptions.confirms(result, request)) {
                track(request, result);
                return result;
            }
            subscriptions.update(result);
        }
        return Reply.NONE;
    }

    @Override
    public List<Reply> transactionResults(List<Reply> items) {
        return List.copyOf(lastResults);
    }

    private Reply receiveOverflow() throws IOException {
        overflow.add(wire.receive());
        return overflow.getLast();
    }

    /// The [Dialogue] polls until nothing is left before it sends, which on a busy channel would be never. So polling
    /// stops at a limit, and the other messages are read on the way to the reply.
    @Override
    public Optional<Reply> poll() throws IOException {
        pollsSinceRequest++;
        return pollsSinceRequest > MAX_POLLS_PER_REQUEST && overflow.isEmpty() ? Optional.empty() : pollMessage();
    }

    /// The next message, if one has arrived.
    Optional<Reply> pollMessage() throws IOException {
        if (!overflow.isEmpty()) {
            return Optional.of(overflow.remove());
        }
        if (failure.isPresent()) {
            throw failure.get();
        }
        try {
            Optional<Reply> push = wire.poll();
            // A cluster node unsubscribes a client from a shard channel whose slot has moved.
            push.ifPresent(subscriptions::update);
            return push;
        } catch (IOException lost) {
            failure = Optional.of(lost);
            throw lost;
        }
    }

    @Override
    public void close() {
        wire.close();
    }
}
