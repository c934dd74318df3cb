package readis.transactions;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Errors;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;
import readis.storage.Database;
import readis.storage.Effect;
import readis.storage.HandClock;
import readis.storage.Keyspace;
import readis.storage.Rooms;
import readis.storage.SipHash;
import readis.storage.strings.StringFixture;
import readis.storage.strings.StringValue;

/// Several clients who talk to one keyspace, in whatever order; no server, and a clock turned by hand. It does what the
/// server's dispatcher does around a command.
class Parlour {

    private final HandClock clock = new HandClock();
    private final Keyspace keyspace = new Keyspace(new SipHash(1, 2), deadline -> clock.millis() > deadline);
    private final Transactions transactions = new Transactions(keyspace, this::run);
    private final CommandTable table;
    private final Map<Integer, Session> sessions = new HashMap<>();
    private final List<List<Effect>> effects = new ArrayList<>();
    private long lastId;

    Parlour() {
        this(Rooms.STORAGE);
    }

    Parlour(Rooms commands) {
        List<Command> rows = new ArrayList<>(commands.commands(keyspace, clock));
        rows.addAll(stubs());
        rows.addAll(rows());
        table = new CommandTable(rows);
        keyspace.effects().listen(effects::add);
    }

    /// Without the other data types, whose rows take longer to build than a scenario takes to run.
    static Parlour withStrings() {
        return new Parlour((keyspace, clock) -> new StringFixture().rows(keyspace, clock).commands());
    }

    /// Commands of higher modules, as far as they concern transactions.
    private List<Command> stubs() {
        return List.of(Command.named("save").flags(CommandFlag.NO_MULTI).runs((_, _) -> Reply.OK),
                Command.named("debug").syntax("ERROR text").runs((_, request) -> new Reply.Error(request.word(2))),
                Command.named("reset").runs((session, _) -> {
                    transactions.forget(session);
                    session.select(0);
                    return Reply.simple("RESET");
                }));
    }

    /// The rows of the room itself.
    final List<Command> rows() {
        return transactions.commands();
    }

    final Transactions transactions() {
        return transactions;
    }

    final Keyspace keyspace() {
        return keyspace;
    }

    final HandClock clock() {
        return clock;
    }

    /// A client is known by a number of its own; whoever has left comes back as somebody new.
    final Session session(int client) {
        return sessions.computeIfAbsent(client, _ -> new Session(++lastId, true));
    }

    final void pass(long milliseconds) {
        clock.advance(Duration.ofMillis(milliseconds));
    }

    final void leave(int client) {
        Optional.ofNullable(sessions.remove(client)).ifPresent(transactions::forget);
    }

    /// Returns the reply, or [Reply#NONE] for a step that is no request.
    final Reply take(Step step) {
        switch (step) {
            case Step.Ask(int client, String line) -> {
                return ask(client, line);
            }
            case Step.Refuse(int client, String line, String error) -> {
                return refuse(session(client), Request.of(line.split(" ", -1)).name(), error);
            }
            case Step.Pass(long milliseconds) -> pass(milliseconds);
            case Step.Leave(int client) -> leave(client);
            case Step.Event event -> cause(event, Bytes.of("a"));
        }
        return Reply.NONE;
    }

    private Reply refuse(Session session, Bytes name, String error) {
        if (error.equals("MOVED")) {
            transactions.redirected(session, name);
            return Reply.error(error);
        }
        return transactions.refused(session, name, Reply.error(error));
    }

    private void cause(Step.Event event, Bytes key) {
        Stream<Database> holders = keyspace.databases().stream().filter(each -> each.contents().value(key).isPresent());
        switch (event) {
            case EVICTION -> holders.forEach(database -> database.evict(key));
            case ACTIVE_EXPIRY -> holders.filter(database -> database.isDead(key)).forEach(database -> database.expire(key));
            case FULL_SYNC -> {
                List<Database> loaded = keyspace.spareDatabases();
                loaded.getFirst().restore(key, StringValue.of(Bytes.of("x")));
                keyspace.replaceBy(loaded);
            }
        }
    }

    final Reply ask(int client, String line) {
        return ask(session(client), Request.of(line.split(" ")));
    }

    private Reply ask(Session session, Request request) {
        Optional<Command> command = table.find(request);
        if (command.isEmpty()) {
            return transactions.refused(session, request.name(), Errors.unknownCommand(request));
        }
        if (!command.get().accepts(request.size())) {
            return transactions.refused(session, request.name(), Errors.wrongArity(command.get()));
        }
        if (transactions.checkAllowed(session, command.get(), request) instanceof Gate.Verdict.Answer(Reply.Error error)) {
            return transactions.refused(session, request.name(), error);
        }
        return switch (transactions.queue(session, command.get(), request)) {
            case Gate.Verdict.Answer(Reply reply) -> reply;
            case Gate.Verdict.Pass() -> run(session, command.get(), request);
            case Gate.Verdict.Postpone() -> throw new AssertionError("nothing is postponed here");
        };
    }

    /// Runs a command as the dispatcher does, effects and all.
    final Reply run(Session session, Command command, Request request) {
        int database = session.database();
        keyspace.effects().begin();
        try {
            return command.handler().orElseThrow().handle(session, request);
        } catch (CommandException refused) {
            return refused.error();
        } finally {
            keyspace.effects().end(database, request);
        }
    }

    /// The groups of effects since the last call.
    final List<List<Effect>> heardEffects() {
        List<List<Effect>> heard = List.copyOf(effects);
        effects.clear();
        return heard;
    }
}
