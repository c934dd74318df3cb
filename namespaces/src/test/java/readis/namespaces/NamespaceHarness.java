package readis.namespaces;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.AllowedKeys;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Errors;
import readis.protocol.command.Gate;
import readis.protocol.command.Permissions;
import readis.protocol.command.Session;
import readis.protocol.command.UserRule;
import readis.storage.Database;
import readis.storage.Effect;
import readis.storage.HandClock;
import readis.storage.Keyspace;
import readis.storage.Rooms;
import readis.storage.SipHash;
import readis.storage.Step;
import readis.storage.modules.ModuleHarness;

/// Hosts the module without a server: the `storage` commands, the module's gate, and users.
final class NamespaceHarness implements ModuleHarness {

    /// The reply to a command that the user's rule denies.
    static final Reply DENIED = Reply.error("NOPERM");

    /// May run all commands but one, on the keys that match a regular expression.
    record User(String deniedCommand, String keys) implements Permissions {
        @Override
        public boolean mayRun(Command command, Request request) {
            return !command.name().equals(deniedCommand);
        }

        @Override
        public boolean mayReadEveryKey(Request request) {
            return false;
        }

        @Override
        public AllowedKeys readableKeys(Request request) {
            return key -> key.toLatin1().matches(keys);
        }
    }

    private final HandClock clock = new HandClock();
    private final Keyspace keyspace = new Keyspace(new SipHash(1, 2), deadline -> clock.millis() > deadline);
    private final CommandTable table = new CommandTable(Rooms.STORAGE.and((_, _) -> List.of(pexpireat(), persist()))
            .commands(keyspace, clock));
    private final List<Permissions> users = new ArrayList<>();
    private final List<List<Effect>> effects = new ArrayList<>();
    private final Session administrator = new Session(1, true);
    private final Namespaces module;
    private final Gate gate;
    boolean isReplaying;
    boolean isPaused;

    NamespaceHarness(Namespaces module) {
        this.module = module;
        module.load(this, List.of());
        table.add("namespaces", module.commands(), handler -> handler);
        gate = module.gate().orElseThrow();
        keyspace.effects().listen(effects::add);
    }

    /// The command propagated to replicas. The real one is in a module that this one does not depend on.
    private Command pexpireat() {
        return Command.named("pexpireat").syntax("key time").runs((session, request) -> {
            keyspace.of(session).setDeadline(request.word(1), Long.parseLong(request.word(2).toString()));
            return Reply.OK;
        });
    }

    private Command persist() {
        return Command.named("persist").syntax("key").runs((session, request) -> {
            int cleared = keyspace.of(session).clearDeadline(request.word(1)) ? 1 : 0;
            effects().changed(cleared);
            return Reply.integer(cleared);
        });
    }

    /// A client whose user belongs to that namespace.
    Session userOf(String namespace) {
        Session session = new Session(users.size() + 2, true);
        Permissions permissions = new Permissions() {
            @Override
            public Bytes name() {
                return Bytes.of("user of " + namespace);
            }

            @Override
            public Optional<String> rule(String rule) {
                return Optional.of(namespace).filter(_ -> rule.equals("namespace"));
            }

            @Override
            public boolean mayRun(Command command, Request request) {
                return NamespaceHarness.this.rule().allows(namespace, command, request);
            }

            @Override
            public boolean mayReadEveryKey(Request request) {
                return true;
            }
        };
        users.add(permissions);
        session.grant(permissions);
        return session;
    }

    /// Runs a command as an unrestricted client.
    Reply ask(String line) {
        return ask(administrator, Request.of(line.split(" ")));
    }

    /// Runs commands as EXEC or a script does, and returns their replies.
    List<Reply> transaction(List<String> lines) {
        effects().begin();
        administrator.allowBlocking(false);
        List<Reply> replies = lines.stream().map(this::ask).toList();
        administrator.allowBlocking(true);
        effects().end(administrator.database(), Request.of("EXEC"));
        return replies;
    }

    UserRule rule() {
        return module.userRules().getFirst();
    }

    /// Runs one step of a transcript, and returns the reply if it is a command.
    Optional<Reply> take(Step step) {
        return switch (step) {
            case Step.Ask(Request request) -> Optional.of(ask(administrator, request));
            case Step.Pass(long milliseconds) -> {
                clock.advance(Duration.ofMillis(milliseconds));
                yield Optional.empty();
            }
        };
    }

    /// The administrator's selected database.
    Database selected() {
        return keyspace.of(administrator);
    }

    Optional<Command> command(Request request) {
        return table.find(request);
    }

    Reply ask(Session session, Request request) {
        Optional<Command> command = table.find(request);
        if (command.isEmpty()) {
            return Errors.unknownCommand(request);
        }
        if (!command.get().accepts(request.size())) {
            return Errors.wrongArity(command.get());
        }
        if (!session.permissions().mayRun(command.get(), request)) {
            return DENIED;
        }
        return !session.isReplay()
                && gate.check(session, command.get(), request) instanceof Gate.Verdict.Answer(Reply refusal)
                ? refusal : call(session, command.get(), request);
    }

    private Reply call(Session session, Command command, Request request) {
        int database = session.database();
        effects().begin();
        try {
            return command.handler().orElseThrow().handle(session, request);
        } catch (CommandException refused) {
            return refused.error();
        } finally {
            effects().end(database, request);
        }
    }

    /// The groups of effects since the last call.
    List<List<Effect>> heardEffects() {
        List<List<Effect>> groups = List.copyOf(effects);
        effects.clear();
        return groups;
    }

    /// Replays another server's effects.
    void replay(List<List<Effect>> groups) {
        isReplaying = true;
        Session replay = Session.forReplay();
        for (Effect effect : groups.stream().flatMap(List::stream).toList()) {
            replay.select(effect.database());
            ask(replay, effect.request());
        }
        isReplaying = false;
    }

    @Override
    public Keyspace keyspace() {
        return keyspace;
    }

    @Override
    public InstantSource clock() {
        return clock;
    }

    @Override
    public Reply run(Session session, Request request) {
        return ask(session, request);
    }

    @Override
    public Collection<Permissions> users() {
        return users;
    }

    @Override
    public boolean isPaused() {
        return isPaused;
    }

    @Override
    public boolean isReplaying() {
        return isReplaying;
    }
}
