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
import readis.server.process.MemoryReserve;

/// Decodes one client's requests, runs them and encodes the replies. It knows no socket (Redis: `processInputBuffer`).
///
/// The pipeline stops when a request blocks or is postponed, and when the client has used up its turn. The remaining input
/// is then buffered undecoded, so a client's requests always run in order.
///
/// Owned by the command thread.
public final class RequestPipeline {

    /// After this many bytes of replies, a client's remaining requests wait for the next round. Once a round has buffered
    /// [much][ClientServices#roundOutput], what they send to others counts too: a PUBLISH is buffered once per subscriber.
    private static final int TURN = 1 << 20;

    /// The output limit that applies even if none is configured.
    private static final int MAX_PENDING_OUTPUT = 1 << 30;
    private static final int KEPT_WHILE_WAITING = 64 * 1024;

    /// More than replication sends before it waits for the output to drain.
    private static final int IN_FLIGHT_TO_REPLICA = 512 * 1024;

    /// How long the peak output size is remembered.
    private static final long PEAK_MS = 5000;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);
    /// Takes the place of a decoder whose memory is needed. It is never given input.
    private static final RequestDecoder UNUSED = new RequestDecoder();

    private final ClientServices services;
    private final Client client;
    private final Session session;
    private RequestDecoder decoder = new RequestDecoder();
    private final WireBuffer output = new WireBuffer();
    private ByteBuffer unread = NOTHING;
    private OptionalLong aboveSoftSince = OptionalLong.empty();
    private boolean running;
    private final WireBuffer pushes = new WireBuffer();
    private boolean overLimit;
    private String limitName = "output buffer limits (client-output-buffer-limit)";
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

    /// The encoded replies that have not been written yet.
    public WireBuffer output() {
        return output;
    }

    /// Whether the socket should be read. A blocked client is still read a little, to notice when it disconnects.
    public boolean takesInput() {
        return waits() ? !client.state().isSocketSuspended() && unread.remaining() < KEPT_WHILE_WAITING
                : mayRun() && !unread.hasRemaining();
    }

    private boolean waits() {
        return session.isBlocked() || client.state().isPostponed();
    }

    /// Whether buffered input can be processed now.
    boolean canGoOn() {
        return unread.hasRemaining() && mayRun();
    }

    /// The current sizes of this client's buffers.
    ClientBuffers buffers() {
        long waitingWords = client.state().postponed().map(ClientBuffers::bytes).orElse(0L);
        return new ClientBuffers(decoder.held() + unread.remaining(), decoder.spare(), decoder.heldWords() + waitingWords,
                client.queuedBytes(), client.rememberedBytes(), output.size(), output.capacity(), peak);
    }

    /// Runs the requests that `input` completes and buffers what has to wait. Requires [#takesInput].
    public void take(ByteBuffer input) {
        services.lifecycle().received(client);
        answerAll(input);
        keep(input);
    }

    /// Retries a postponed request, then continues with the buffered input. Nothing runs after a shutdown's final save.
    public void goOn() {
        throw new UnsupportedOperationException("13a task 3: A waiting client keeps its order");
    }

    private boolean mayRun() {
        return !overLimit && !session.isClosing() && !services.stopping().getAsBoolean() && !waits()
                && answered < TURN;
    }

    /// The output that counts against limits: all but the first 16 KB, as in Redis.
    private long counted() {
        return Math.max(0, output.length() - uncounted) + waitingElsewhere.getAsLong();
    }

    /// Also counts pending bytes held elsewhere, such as the replication backlog, against the limit.
    void countAlso(LongSupplier waiting) {
        waitingElsewhere = waiting;
        uncounted = IN_FLIGHT_TO_REPLICA;
    }

    /// Gives the client a new turn.
    void beginTurn() {
        answered = 0;
    }

    /// Whether the output buffer limit is exceeded and the connection must close. The buffered output is then never sent, so
    /// the client has received a prefix of its replies (law SRV-9).
    public boolean isOverLimit() {
        return overLimit;
    }

    /// The limit that [#isOverLimit] refers to, for the log.
    String limitName() {
        return limitName;
    }

    /// Frees all buffers of a client that has run out of heap, and makes [#isOverLimit] true. Allocates nothing until then.
    void discardBuffers() {
        decoder = UNUSED;
        unread = NOTHING;
        output.truncate(0);
        pushes.truncate(0);
        overLimit = true;
        limitName = "the Java heap's size (-Xmx)";
    }

    /// Checks the output against the hard and soft limits.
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
        overLimit = overLimit || output.length() > MAX_PENDING_OUTPUT || limit.isExceeded(counted(), aboveSoftSince, now);
    }

    /// Updates the peak output size.
    void notePeak() {
        long now = services.clock().millis();
        boolean isOld = now - peakSince > PEAK_MS;
        peak = isOld ? output.size() : Math.max(peak, output.size());
        peakSince = isOld ? now : peakSince;
    }

    private void answerAll(ByteBuffer input) {
        throw new UnsupportedOperationException("13a task 1: Pipelined requests are answered in order");
    }

    /// Whether a request of this client is running.
    boolean isRunning() {
        return running;
    }

    private void run(Request request) {
        long countedFrom = Math.max(services.clients().outputBytes(), services.roundOutput());
        running = true;
        Reply reply = services.requests().handle(session, request);
        running = false;
        answered += Math.max(0, services.clients().outputBytes() - countedFrom);
        answer(reply);
    }

    /// Appends a reply, followed by the push messages that were held back for it.
    void answer(Reply reply) {
        if (!overLimit) {
            long before = output.length();
            ReplyEncoder.encode(reply, session.version(), output);
            MemoryReserve.requireRoomAfter(output.length() - before);
            answered += output.length() - before;
            services.clients().countOutput(output.length() - before);
            client.countReply(before, output.length());
            checkLimit();
        }
        client.state().runsCommand(false);
        if (!pushes.isEmpty()) {
            push(pushes.takeAll());
        }
    }

    /// Appends an encoded push message. While this client's own command runs, the message is held back until after the
    /// reply; one that a gate caused earlier, for example by eviction, is not.
    void push(byte[] message) {
        services.clients().countOutput(message.length);
        if (client.state().runsCommand()) {
            pushes.write(message);
        } else if (!overLimit) {
            output.share(message, 0, message.length);
            checkLimit();
        }
    }

    /// Copies the input, because the next client reuses the buffer.
    private void keep(ByteBuffer input) {
        throw new UnsupportedOperationException("13a task 1: Pipelined requests are answered in order");
    }
}
