package readis.server.network;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import readis.protocol.Decoded;
import readis.protocol.Reply;
import readis.protocol.ReplyEncoder;
import readis.protocol.Request;
import readis.protocol.RequestDecoder;
import readis.protocol.WireBuffer;
import readis.protocol.command.Session;
import readis.server.client.Client;
import readis.server.client.ClientBuffers;
import readis.server.client.OutputBufferLimits;

/// The requests and replies of one client: bytes in, requests to their commands, replies out. It knows no socket (Redis:
/// `processInputBuffer`).
///
/// A request may have to wait, and a client may ask for so much that other clients must have their turn first. In both cases
/// the bytes behind are kept as they came, and nothing further is read until the pipeline can go on: the order of a client's
/// requests always holds.
///
/// Owned by the command thread.
public final class RequestPipeline {

    /// From how many bytes of replies on a client has had its turn, and goes on in the next round of the loop.
    private static final int TURN = 1 << 20;

    /// How many bytes of replies may wait for a client at most, without any other limit.
    private static final int MOST_WAITING = 1 << 30;
    private static final int KEPT_WHILE_WAITING = 64 * 1024;

    /// More than replication sends before it waits for the output to drain.
    private static final int IN_FLIGHT_TO_REPLICA = 512 * 1024;

    /// For how long the largest number of waiting bytes is remembered.
    private static final long PEAK_MS = 5000;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final ClientServices services;
    private final Client client;
    private final Session session;
    private final RequestDecoder decoder = new RequestDecoder();
    private final WireBuffer output = new WireBuffer();
    private ByteBuffer unread = NOTHING;
    private OptionalLong aboveSoftSince = OptionalLong.empty();
    private boolean running;
    private final WireBuffer pushes = new WireBuffer();
    private boolean overLimit;
    private long answered;
    private LongSupplier waitingElsewhere = () -> 0;
    private int uncounted = ClientBuffers.OWN;
    private int peak;
    private long peakSince;

    public RequestPipeline(ClientServices services, Client client) {
        this.services = services;
        this.client = client;
        this.session = client.session();
    }

    /// The replies on their way to the client.
    public WireBuffer output() {
        return output;
    }

    /// Whether more input can be taken in. From a client that waits a little is taken in, too: that is how the server
    /// notices that it has gone.
    public boolean takesInput() {
        return waits() ? unread.remaining() < KEPT_WHILE_WAITING : mayRun() && !unread.hasRemaining();
    }

    private boolean waits() {
        return session.isBlocked() || client.state().isPostponed();
    }

    /// Whether something that was kept can be run now.
    boolean canGoOn() {
        return unread.hasRemaining() && mayRun();
    }

    /// How much memory the requests and replies take that are on their way.
    ClientBuffers buffers() {
        long waitingWords = client.state().postponed().map(ClientBuffers::bytes).orElse(0L);
        return new ClientBuffers(decoder.held() + unread.remaining(), decoder.spare(), decoder.heldWords() + waitingWords,
                client.queuedBytes(), client.rememberedBytes(), output.size(), output.capacity(), peak);
    }

    /// Runs the requests that are complete with `input`; what must wait is kept. Only for a pipeline that takes input.
    public void take(ByteBuffer input) {
        services.lifecycle().received(client);
        answerAll(input);
        keep(input);
    }

    /// Runs a request that has waited, and those behind it, as far as nothing stops them again.
    public void goOn() {
        Optional<Request> postponed = client.state().takePostponed();
        postponed.ifPresent(this::run);
        ByteBuffer rest = unread;
        unread = NOTHING;
        answerAll(rest);
        keep(rest);
    }

    private boolean mayRun() {
        return !overLimit && !session.isClosing() && !services.stopping().getAsBoolean() && !waits()
                && answered < TURN;
    }

    /// How many of the waiting bytes count against limits: all but the first 16 KB, as in Redis, and for a replica all but
    /// the piece in flight, which may belong to a snapshot.
    private long counted() {
        return Math.max(0, output.length() - uncounted) + waitingElsewhere.getAsLong();
    }

    /// Bytes that wait for this client outside the output count against its limit as well.
    void countAlso(LongSupplier waiting) {
        waitingElsewhere = waiting;
        uncounted = IN_FLIGHT_TO_REPLICA;
    }

    /// A new round of the loop begins: all clients have had their turn.
    void beginTurn() {
        answered = 0;
    }

    /// Whether more replies wait than the limit of this client allows: the connection is to end at once. What waits is
    /// then never sent, so what the client has got is the beginning of its replies, without a gap (law SRV-9).
    public boolean isOverLimit() {
        return overLimit;
    }

    /// Compares what waits with the limit of this client. Nearly always that is too little to look for a limit.
    void checkLimit() {
        if (counted() == 0) {
            aboveSoftSince = OptionalLong.empty();
            return;
        }
        OutputBufferLimits.Limit limit = services.limits().replies(client);
        long now = services.clock().millis();
        if (!limit.isAboveSoft(counted())) {
            aboveSoftSince = OptionalLong.empty();
        } else if (aboveSoftSince.isEmpty()) {
            aboveSoftSince = OptionalLong.of(now);
        }
        overLimit = overLimit || output.length() > MOST_WAITING || limit.isExceeded(counted(), aboveSoftSince, now);
    }

    /// Remembers how much waits, if it is more than before.
    void notePeak() {
        long now = services.clock().millis();
        boolean isOld = now - peakSince > PEAK_MS;
        peak = isOld ? output.size() : Math.max(peak, output.size());
        peakSince = isOld ? now : peakSince;
    }

    private void answerAll(ByteBuffer input) {
        while (mayRun()) {
            switch (decoder.decode(input, services.limits().requests(session))) {
                case Decoded.Complete<Request>(Request request) -> run(request);
                case Decoded.Incomplete<Request>() -> {
                    return;
                }
                case Decoded.Malformed<Request>(var reason) -> {
                    answer(client.state().filtered(Reply.error("ERR " + reason.toLatin1())));
                    session.closeAfterReply();
                }
            }
        }
    }

    /// Whether a request of this client runs just now.
    boolean isRunning() {
        return running;
    }

    private void run(Request request) {
        running = true;
        Reply reply = services.requests().handle(session, request);
        running = false;
        answer(reply);
    }

    /// Adds the reply to a request that is over, and the messages that have waited for it.
    void answer(Reply reply) {
        if (!overLimit) {
            long before = output.length();
            ReplyEncoder.encode(reply, session.version(), output);
            answered += output.length() - before;
            checkLimit();
        }
        client.state().runsCommand(false);
        if (!pushes.isEmpty()) {
            push(pushes.takeAll());
        }
    }

    /// Adds a message, in the client's version of the protocol. While a command of this very client runs, the message waits
    /// for its reply; what the gates before it have caused, such as an eviction, does not.
    void push(byte[] message) {
        if (client.state().runsCommand()) {
            pushes.write(message);
        } else if (!overLimit) {
            output.share(message, 0, message.length);
            checkLimit();
        }
    }

    /// A copy: the bytes stand in the loop's one buffer, which the next client gets.
    private void keep(ByteBuffer input) {
        if (input.hasRemaining() && !session.isClosing()) {
            unread = ByteBuffer.allocate(unread.remaining() + input.remaining()).put(unread).put(input).flip();
        }
    }
}
