package readis.server.debug;

import static readis.protocol.command.CommandFlag.ADMIN;
import static readis.protocol.command.CommandFlag.NOSCRIPT;
import static readis.protocol.command.CommandFlag.NO_MULTI;
import static readis.protocol.command.CommandFlag.SKIP_SLOWLOG;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import readis.cluster.SlotGates;
import readis.observability.RequestTrace;
import readis.observability.RequestTrace.Part;
import readis.observability.TraceFilter;
import readis.protocol.Decoded;
import readis.protocol.Reply;
import readis.protocol.ReplyEncoder;
import readis.protocol.Request;
import readis.protocol.RequestDecoder;
import readis.protocol.RequestEncoder;
import readis.protocol.RequestLimits;
import readis.protocol.WireBuffer;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Door;
import readis.protocol.command.Errors;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;
import readis.protocol.command.Subsystem;
import readis.server.client.ClientState;
import readis.server.client.ProtectedAction;
import readis.server.execution.CommandGate;
import readis.server.execution.CommandOrigin;
import readis.server.process.TimeSource;
import readis.storage.Keyspace;

/// XRAY runs a command and returns a trace of its execution.
///
/// The command really runs: it passes every gate, modifies data, and is propagated to the AOF and replicas as usual. XRAY
/// refuses the commands that scripts cannot call, because they change the connection, run other commands or administer the
/// server. As in a script, BLPOP returns immediately.
///
/// Owned by the command thread.
public final class XrayCommand implements Subsystem {

    private static final RequestLimits NO_LIMITS = new RequestLimits(true, Integer.MAX_VALUE, Long.MAX_VALUE);

    private final ProtectedAction permission;
    private final Supplier<CommandTable> table;
    private final Door runner;
    private final Keyspace keyspace;
    private final LongSupplier aofBytes;
    private final LongSupplier replicaBytes;
    private final TimeSource clock;
    private Optional<RequestTrace> running = Optional.empty();

    /// @param permission decides which clients may use it
    /// @param runner runs commands whose origin is [CommandOrigin#XRAY]
    /// @param aofBytes the bytes propagated to the AOF so far
    /// @param replicaBytes the same for replicas
    public XrayCommand(ProtectedAction permission, Supplier<CommandTable> table, Door runner, Keyspace keyspace,
            LongSupplier aofBytes, LongSupplier replicaBytes, TimeSource clock) {
        this.clock = clock;
        this.permission = permission;
        this.table = table;
        this.runner = runner;
        this.keyspace = keyspace;
        this.aofBytes = aofBytes;
        this.replicaBytes = replicaBytes;
    }

    @Override
    public List<Command> commands() {
        return List.of(Command.named("xray").group("server").since("7.2.0")
                .summary("Runs a command, and returns what each part of the server did for it.")
                .complexity("Depends on the command.").syntax("command [arg...]").arity(-2)
                .flags(ADMIN, NOSCRIPT, NO_MULTI, SKIP_SLOWLOG).runs(this::xray));
    }

    /// Returns these gates plus one for traced commands, which checks the client gates one by one, even those
    /// that an untraced command skips.
    public List<CommandGate> watching(List<CommandGate> gates) {
        List<CommandGate> ofClients = gates.stream().filter(row -> row.origins().contains(CommandOrigin.CLIENT)).toList();
        List<CommandGate> all = new ArrayList<>(gates);
        all.add(CommandGate.gate("all", (session, command, request) -> check(ofClients, session, command, request),
                CommandOrigin.XRAY));
        return all;
    }

    private Gate.Verdict check(List<CommandGate> gates, Session session, Command command, Request request) {
        for (CommandGate row : gates.stream().filter(row -> row.isBuiltIn() || row.isNeeded().getAsBoolean()).toList()) {
            long start = clock.nanoTime();
            Gate.Verdict verdict = row.gate().check(session, command, request);
            long took = clock.nanoTime() - start;
            running.orElseThrow().gate(row.name(), verdict instanceof Gate.Verdict.Pass, took);
            if (!(verdict instanceof Gate.Verdict.Pass)) {
                return verdict;
            }
        }
        return Gate.Verdict.PASS;
    }

    private Reply xray(Session session, Request request) {
        if (!permission.isAllowed(session)) {
            throw new CommandException(permission.refusal("XRAY"));
        }
        Request shown = Request.of(request.words().subList(1, request.size()));
        Command command = table.get().find(shown).orElseThrow(() -> new CommandException(Errors.unknownCommand(shown)));
        if (command.has(NOSCRIPT)) {
            throw new CommandException(Reply.error("ERR XRAY cannot trace '" + command.fullName()
                    + "': it only traces commands that are allowed in scripts"));
        }
        RequestTrace trace = new RequestTrace(keyspace.of(session),
                new TraceFilter(table.get(), shown, session.permissions().readableKeys(shown)));
        running = Optional.of(trace);
        session.allowBlocking(false);
        try {
            return run(trace, session, command, shown, request);
        } finally {
            session.allowBlocking(true);
            running = Optional.empty();
        }
    }

    private Reply run(RequestTrace trace, Session session, Command command, Request shown, Request whole) {
        WireBuffer input = new WireBuffer();
        RequestEncoder.encode(shown, input);
        int read = input.size();
        Request decoded = decoded(trace, input.waiting());
        long aof = aofBytes.getAsLong();
        long replicas = replicaBytes.getAsLong();
        Reply reply = watched(trace, session, command, decoded);
        if (ClientState.of(session).isPostponed()) {
            ClientState.of(session).postpone(whole);
            return Reply.NONE;
        }
        if (reply instanceof Reply.Error error && SlotGates.isRedirection(error)) {
            return reply;
        }
        trace.keys(command.keyPositions(decoded).orElse(List.of()).stream().map(decoded::word).toList());
        int written = written(trace, session, reply);
        return trace.toReply(command.fullName(), new RequestTrace.Sizes(read, aofBytes.getAsLong() - aof,
                replicaBytes.getAsLong() - replicas, written), reply);
    }

    /// The bytes are those that the client would have sent without XRAY.
    private Request decoded(RequestTrace trace, ByteBuffer input) {
        long start = clock.nanoTime();
        Decoded<Request> decoded = new RequestDecoder().decode(input, NO_LIMITS);
        trace.took(Part.READ, clock.nanoTime() - start);
        return ((Decoded.Complete<Request>) decoded).value();
    }

    private Reply watched(RequestTrace trace, Session session, Command command, Request request) {
        trace.enter(keyspace);
        try {
            long start = clock.nanoTime();
            Reply reply = runner.run(session, command, request);
            long done = clock.nanoTime();
            trace.took(Part.COMMAND, done - start - trace.nanos(Part.GATES));
            keyspace.effects().handOut();
            trace.took(Part.PROPAGATE, clock.nanoTime() - done);
            return reply;
        } finally {
            trace.leave(keyspace);
        }
    }

    private int written(RequestTrace trace, Session session, Reply reply) {
        WireBuffer output = new WireBuffer();
        long start = clock.nanoTime();
        ReplyEncoder.encode(reply, session.version(), output);
        trace.took(Part.WRITE, clock.nanoTime() - start);
        return output.size();
    }
}
