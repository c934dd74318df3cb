package readis.server.client;

import java.util.Optional;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;
import readis.protocol.command.Session;

/// What the server keeps of a client beside its session: what it calls itself, how it wants to be treated, what it asked
/// last.
///
/// Owned by the command thread.
public final class ClientState {

    /// Whether the client is sent replies: CLIENT REPLY.
    private enum ReplyMode { ON, OFF, SKIP_NEXT, SKIP }

    private static final Session.Attachment<ClientState> ATTACHMENT = new Session.Attachment<>(ClientState::new);

    private Bytes name = Bytes.EMPTY;
    private Bytes libraryName = Bytes.EMPTY;
    private Bytes libraryVersion = Bytes.EMPTY;
    private boolean evictionProof;
    private boolean touchless;
    private boolean observer;
    private ReplyMode replyMode = ReplyMode.ON;
    private Optional<Command> lastCommand = Optional.empty();
    private Optional<BlockingRequest> blockingRequest = Optional.empty();
    private ClientType role = ClientType.NORMAL;
    private Optional<Request> postponed = Optional.empty();
    private boolean runsCommand;
    private long streamOffset;

    public static ClientState of(Session session) {
        return session.attached(ATTACHMENT);
    }

    Bytes name() {
        return name;
    }

    /// Names the client; an empty name takes the name away.
    ///
    /// @throws CommandException where the name would break the lists in which it is shown
    public void rename(Bytes chosen) {
        name = checkedName(chosen);
    }

    /// The same name, if a client can have it.
    ///
    /// @throws CommandException when it cannot
    public static Bytes checkedName(Bytes chosen) {
        return plain("Client names", chosen);
    }

    Bytes libraryName() {
        return libraryName;
    }

    Bytes libraryVersion() {
        return libraryVersion;
    }

    /// Takes down which library the client uses, and in which version.
    void describeLibrary(Bytes attribute, Bytes value) {
        if (attribute.equalsIgnoreCase("lib-name")) {
            libraryName = plain("lib-name", value);
        } else if (attribute.equalsIgnoreCase("lib-ver")) {
            libraryVersion = plain("lib-ver", value);
        } else {
            throw new CommandException(Reply.error("ERR Unrecognized option '" + Errors.shown(attribute) + "'"));
        }
    }

    private static Bytes plain(String what, Bytes value) {
        for (int i = 0; i < value.length(); i++) {
            if (value.at(i) < '!' || value.at(i) > '~') {
                throw new CommandException(
                        Reply.error("ERR " + what + " cannot contain spaces, newlines or special characters."));
            }
        }
        return value;
    }

    boolean isEvictionProof() {
        return evictionProof;
    }

    void protectFromEviction(boolean wanted) {
        evictionProof = wanted;
    }

    /// Whether the request has passed its gates. Messages that the client causes from then on follow its reply.
    public boolean runsCommand() {
        return runsCommand;
    }

    public void runsCommand(boolean runs) {
        runsCommand = runs;
    }

    public boolean isTouchless() {
        return touchless || observer;
    }

    boolean isObserver() {
        return observer;
    }

    /// The client only watches the server: it leaves no trace in what keys and the slow log remember.
    public void observe() {
        observer = true;
    }

    void leaveUntouched(boolean wanted) {
        touchless = wanted;
    }

    void replyAlways() {
        replyMode = ReplyMode.ON;
    }

    void replyNever() {
        replyMode = ReplyMode.OFF;
    }

    /// The reply to the next request is not sent; that to the running one neither.
    void skipNextReply() {
        if (replyMode != ReplyMode.OFF) {
            replyMode = ReplyMode.SKIP_NEXT;
        }
    }

    /// What the client is sent of the `reply` to a request that is over. Messages of subscriptions are always sent.
    public Reply filtered(Reply reply) {
        Reply pushed = reply instanceof Reply.Several || reply instanceof Reply.Push ? reply : Reply.NONE;
        return switch (replyMode) {
            case ON -> reply;
            case OFF -> pushed;
            case SKIP_NEXT -> {
                replyMode = ReplyMode.SKIP;
                yield pushed;
            }
            case SKIP -> {
                replyMode = ReplyMode.ON;
                yield pushed;
            }
        };
    }

    /// Whether the client is the master or a replica of this server, or none of them.
    public ClientType role() {
        return role;
    }

    /// The client turns out to be the master or a replica.
    public void servesAs(ClientType serverRole) {
        role = serverRole;
    }

    /// The command that the client asked for last, if its name was one.
    public Optional<Command> lastCommand() {
        return lastCommand;
    }

    public void asks(Optional<Command> command) {
        lastCommand = command;
    }

    /// The request that has blocked the client, if one has.
    public Optional<BlockingRequest> blockingRequest() {
        return blockingRequest;
    }

    /// Remembers the request that has just blocked the client, or that none has.
    public void rememberBlocking(Optional<BlockingRequest> request) {
        blockingRequest = request;
    }

    /// The offset of the replication stream at which its last command was over.
    public long streamOffset() {
        return streamOffset;
    }

    public void ranUpTo(long offset) {
        streamOffset = offset;
    }

    public boolean isPostponed() {
        return postponed.isPresent();
    }

    /// The request that waits, if one does.
    public Optional<Request> postponed() {
        return postponed;
    }

    public void postpone(Request request) {
        postponed = Optional.of(request);
    }

    /// The request that waited, if one did: it waits no more.
    public Optional<Request> takePostponed() {
        Optional<Request> waited = postponed;
        postponed = Optional.empty();
        return waited;
    }

    /// Forgets all that the client has asked for, as RESET does; what it said about its library stays.
    public void reset() {
        name = Bytes.EMPTY;
        evictionProof = false;
        touchless = false;
        replyMode = ReplyMode.ON;
    }
}
