package readis.server.execution;

import static readis.server.execution.CommandGate.gate;
import static readis.server.execution.CommandOrigin.AOF;
import static readis.server.execution.CommandOrigin.CLIENT;
import static readis.server.execution.CommandOrigin.MASTER;
import static readis.server.execution.CommandOrigin.TRANSACTION;
import static readis.server.execution.CommandOrigin.UNBLOCKED;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Door;
import readis.protocol.command.Session;
import readis.protocol.command.Subsystem;
import readis.server.client.ClientHarness;
import readis.server.statistics.Statistics;

/// The shared harness of the runtime modules: a [ClientHarness] whose commands run through the real [CommandExecutor].
///
/// A module builds its own parts from the public fields, and adds them before the first request:
///
///     TestServer server = new TestServer();
///     server.add(subsystem);
///     server.add(gate("disk", writeErrors::check, CLIENT, UNBLOCKED));
///     TestClient client = server.connect();
///     client.ask("SET k v PX 100");
///     server.advance(101);
public class TestServer extends ClientHarness {

    public final Statistics statistics = new Statistics(clock::nanoTime);

    private final List<CommandGate> extraGates = new ArrayList<>();
    private CommandHooks hooks = new SubsystemHooks();
    private Optional<CommandExecutor> executor = Optional.empty();

    /// Adds a gate after the checks of arity and permissions, and before the pause and the queue of MULTI.
    public void add(CommandGate gate) {
        checkNotStarted();
        extraGates.add(gate);
    }

    /// Replaces the hooks, which by default serve transactions and tracking.
    public void useHooks(CommandHooks others) {
        checkNotStarted();
        hooks = others;
    }

    /// The dispatcher. The first call builds it.
    public CommandExecutor executor() {
        if (executor.isEmpty()) {
            executor = Optional.of(new CommandExecutor(table(), gates(), hooks, keyspace, clock, statistics));
        }
        return executor.get();
    }

    private List<CommandGate> gates() {
        List<CommandGate> gates = new ArrayList<>(List.of(
                gate("words", CommandExecutor::checkWords, CLIENT),
                gate("password", security::checkAuthenticated, CLIENT, UNBLOCKED),
                gate("transaction", transactions::checkAllowed, CLIENT),
                gate("permissions", security.permissions()::checkRequest, CLIENT, UNBLOCKED),
                gate("permissions", security.permissions()::checkQueued, TRANSACTION)));
        gates.addAll(extraGates);
        gates.add(gate("subscriber", pubSub::check, CLIENT));
        gates.add(gate("pause", this::checkPause, CLIENT, UNBLOCKED));
        gates.add(gate("queue", transactions::queue, CLIENT, AOF, MASTER));
        return gates;
    }

    /// Lets a subsystem run commands, through the gates for `origin`.
    public Door runner(CommandOrigin origin) {
        return (session, command, request) -> executor().execute(origin, session, command, request);
    }

    /// Runs the periodic work of all subsystems once.
    public void tick() {
        clock.refresh();
        subsystems().forEach(Subsystem::tick);
    }

    /// Runs what the subsystems do at the end of every round.
    public void beforeSleep() {
        subsystems().forEach(Subsystem::beforeSleep);
        unblocker.serve();
    }

    @Override
    protected Reply execute(Session session, Request request) {
        return executor().execute(session, request);
    }

    @Override
    protected Reply runQueued(Session session, Command command, Request request) {
        return executor().execute(TRANSACTION, session, command, request);
    }

    @Override
    protected Reply retry(Session session, Request request) {
        return executor().execute(UNBLOCKED, session, table().find(request).orElseThrow(), request);
    }

    @Override
    protected void endWait(Session session, Reply reply) {
        executor().endWait(session, reply);
    }

    private final class SubsystemHooks implements CommandHooks {
        @Override
        public Reply refused(Session session, Bytes name, Reply.Error error) {
            return transactions.refused(session, name, error);
        }

        @Override
        public void before(CommandOrigin origin, Session session, Command command, Request request) {
            pubSub.tracking().runs(session);
        }

        @Override
        public void after(Session session, Command command, Request request) {
            pubSub.tracking().ran(session, command, request);
        }
    }
}
