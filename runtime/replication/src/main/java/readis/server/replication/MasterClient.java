package readis.server.replication;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import readis.persistence.UnrecoverableException;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Door;
import readis.protocol.command.Errors;
import readis.protocol.command.Session;
import readis.replication.MetadataEffects;
import readis.replication.Replication;
import readis.replication.TransferSettings;
import readis.server.client.Client;
import readis.server.client.ClientLifecycle;
import readis.server.client.ClientPause;
import readis.server.persistence.PropagationErrors;
import readis.server.persistence.WriteErrorGate;
import readis.server.process.Log;
import readis.server.process.LoopClock;

/// The master as a client of its replica: its commands run in a session, appear in CLIENT LIST, and obey CLIENT PAUSE.
///
/// Owned by the command thread.
public final class MasterClient {

    private static final Log LOG = Log.of(MasterClient.class);
    private static final long WARNING_INTERVAL_MS = 10_000;

    private final ClientLifecycle lifecycle;
    private final ClientPause pause;
    private final Supplier<CommandTable> table;
    private final Door runner;
    private final PropagationErrors errors;
    private final WriteErrorGate writeErrors;
    private final LoopClock clock;
    private Session session = Session.forReplay();
    private Optional<Client> client = Optional.empty();
    private long lastWarning;

    /// @param runner runs a command of the master, or queues it inside MULTI
    public MasterClient(ClientLifecycle lifecycle, ClientPause pause, Supplier<CommandTable> table, Door runner,
            PropagationErrors errors, WriteErrorGate writeErrors, LoopClock clock) {
        this.lifecycle = lifecycle;
        this.pause = pause;
        this.table = table;
        this.runner = runner;
        this.errors = errors;
        this.writeErrors = writeErrors;
        this.clock = clock;
    }

    /// The database that the stream last selected. It outlasts the connection, for a partial resync.
    int database() {
        return session.database();
    }

    /// A snapshot has been loaded, after which the stream continues in `database`.
    void startIn(int database) {
        session = Session.forReplay();
        session.select(database);
    }

    void register(MasterConnection connection) {
        Client registered = lifecycle.connectMaster(connection);
        registered.session().select(session.database());
        session = registered.session();
        client = Optional.of(registered);
    }

    void unregister() {
        client.ifPresent(lifecycle::disconnect);
        client = Optional.empty();
    }

    /// The command that a request in the stream calls, if this server knows it.
    Optional<Command> command(Request request) {
        return table.get().findReplayed(request);
    }

    /// A pause applies to the master as to any client (Redis: `processCommand`). A transaction waits as a whole.
    boolean mustWait(List<Request> requests) {
        return pause.isOn() && pause.stops(writes(requests));
    }

    /// Queues the master among the paused clients, so that its connection is resumed with theirs.
    void postpone(List<Request> requests) {
        pause.check(session, writes(requests));
        client.ifPresent(registered -> registered.state().postpone(requests.getLast()));
    }

    void resume() {
        client.ifPresent(registered -> registered.state().takePostponed());
    }

    private boolean writes(List<Request> requests) {
        return requests.stream().flatMap(request -> command(MetadataEffects.unwrap(request)).stream())
                .anyMatch(command -> command.has(CommandFlag.WRITE) || command.has(CommandFlag.MAY_REPLICATE));
    }

    void apply(Replication module, List<Request> requests) {
        module.apply(() -> requests.forEach(request -> run(module, request)));
    }

    private void run(Replication module, Request received) {
        Request request = MetadataEffects.unwrap(received);
        Optional<Command> found = table.get().findReplayable(request);
        if (found.isEmpty() && MetadataEffects.isWrapped(received)) {
            errors.noteMissingModule(request, !module.isReadOnly());
            return;
        }
        if (found.isEmpty() && isSlotMigrationNotice(request)) {
            return;
        }
        found.ifPresent(command -> checkDisk(command, module.transfers()));
        Reply reply = found.isEmpty() ? Errors.unknownCommand(request) : runner.run(session, found.get(), request);
        Optional<Command> named = found.or(() -> command(request).filter(Command::isContainer));
        errors.check(PropagationErrors.Source.MASTER, named, request, reply, !module.isReadOnly());
    }

    /// With CLUSTER SYNCSLOTS, Redis 8 and Valkey 9 report the progress of a slot migration. The keys arrive as writes.
    private static boolean isSlotMigrationNotice(Request request) {
        return request.size() > 1 && request.name().equalsIgnoreCase("cluster")
                && request.word(1).equalsIgnoreCase("syncslots");
    }

    /// A replica cannot reject its master's writes, so by default it exits when it cannot persist them.
    private void checkDisk(Command command, TransferSettings settings) {
        Optional<String> failure = command.has(CommandFlag.WRITE) ? writeErrors.failure() : Optional.empty();
        if (failure.isEmpty()) {
            return;
        }
        if (!settings.ignoresDisk().value()) {
            LOG.warning("Replica was unable to write command to disk: {}", failure.get());
            throw new UnrecoverableException(failure.get());
        }
        if (clock.millis() - lastWarning > WARNING_INTERVAL_MS) {
            lastWarning = clock.millis();
            LOG.warning("Replica is applying a command even though it is unable to write to disk.");
        }
    }
}
