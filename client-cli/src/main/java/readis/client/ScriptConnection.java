package readis.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import readis.protocol.Reply;
import readis.protocol.Request;

/// The connection of a single command, or of lines from stdin. It returns the confirmations of `UNSUBSCRIBE a b` as one
/// [Reply.Several], so that the second is not mistaken for the reply to the next request.
///
/// Unlike a [ReplConnection] it tracks no subscriptions, because after SUBSCRIBE a script only prints messages.
final class ScriptConnection implements Connection {

    private final Connection wire;
    private final Consumer<Reply> pushes;
    private final Subscriptions none = new Subscriptions();
    private Optional<Request> unsubscribe = Optional.empty();

    /// @param pushes takes the other pushes that arrive before the last confirmation
    ScriptConnection(Connection wire, Consumer<Reply> pushes) {
        this.wire = wire;
        this.pushes = pushes;
    }

    @Override
    public void send(Request request) throws IOException {
        boolean isUnsubscribe = request.name().toLowerCase().toLatin1().endsWith("unsubscribe");
        unsubscribe = isUnsubscribe ? Optional.of(request) : Optional.empty();
        wire.send(request);
    }

    @Override
    public Reply receive() throws IOException {
        return unsubscribe.isPresent() ? confirmationsOf(unsubscribe.get()) : wire.receive();
    }

    private Reply confirmationsOf(Request request) throws IOException {
        List<Reply> confirmations = new ArrayList<>();
        while (confirmations.size() < none.repliesTo(request)) {
            Reply reply = wire.receive();
            if (none.confirms(reply, request)) {
                confirmations.add(reply);
            } else if (reply instanceof Reply.Push) {
                pushes.accept(reply);
            } else {
                // An error or QUEUED answers the whole request.
                return reply;
            }
        }
        return new Reply.Several(confirmations);
    }

    @Override
    public Optional<Reply> poll() throws IOException {
        return wire.poll();
    }

    @Override
    public void close() {
        wire.close();
    }
}
