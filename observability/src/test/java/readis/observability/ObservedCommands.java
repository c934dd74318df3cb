package readis.observability;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Gate;
import readis.protocol.command.KeySpec;
import readis.protocol.command.Session;
import readis.storage.HandClock;
import readis.storage.SipHash;

/// An observer with a few commands to observe, and what it sends to clients.
final class ObservedCommands implements ClientNames {

    static final long OBSERVER_ID = 8;
    static final long UNIX_SOCKET_ID = 9;

    final Map<String, CommandLatencies.Distribution> distributions = new TreeMap<>();
    final HandClock clock = new HandClock();
    final List<String> sent = new ArrayList<>();
    final Observability observability = new Observability(clock, this::send, this, () -> distributions,
            new SipHash(1, 2));
    final Session session = new Session(1, true);
    private final CommandTable table;

    ObservedCommands() {
        List<Command> commands = new ArrayList<>(observability.commands());
        commands.add(Command.named("get").syntax("key").keys(KeySpec.at(1, "RO access"))
                .flags(CommandFlag.READONLY, CommandFlag.FAST).runs((_, _) -> Reply.OK));
        commands.add(Command.named("mget").syntax("key...").keys(KeySpec.range(1, -1, 1, "RO access"))
                .runs((_, _) -> Reply.OK));
        commands.addAll(List.of(row("auth"), row("hello"), row("migrate"), row("set", CommandFlag.WRITE),
                row("publish", CommandFlag.MAY_REPLICATE), row("exec", CommandFlag.SKIP_SLOWLOG),
                Command.named("acl").holds(row("setuser"), row("deluser")), Command.named("config").holds(row("set"))));
        commands.add(Command.named("eval").syntax("script numkeys:integer [key...]").keys(KeySpec.at(3, "RW"))
                .flags(CommandFlag.SKIP_MONITOR).runs((_, _) -> Reply.OK));
        table = new CommandTable(commands);
    }

    private static Command row(String name, CommandFlag... flags) {
        return Command.named(name).flags(flags).runs((_, _) -> Reply.OK);
    }

    private void send(Collection<Session> monitors, Reply message) {
        monitors.forEach(_ -> sent.add(((Reply.Simple) message).text().toString()));
    }

    /// Changes a setting.
    void set(String name, long value) {
        set(name, String.valueOf(value));
    }

    void set(String name, String value) {
        observability.directives().stream().filter(directive -> directive.name().equals(name)).findFirst().orElseThrow()
                .set(value);
    }

    /// Runs a command without observing it.
    Reply ask(String line) {
        Request request = Request.of(line.split(" "));
        return command(request).handler().orElseThrow().handle(session, request);
    }

    /// The elements of an array reply, as text.
    List<String> items(String line) {
        return ((Reply.Array) ask(line)).items().stream().map(ReplyText::of).toList();
    }

    /// Reports a command that ran for `micros` µs.
    void observe(String line, long micros) {
        observe(session, line, micros, false);
    }

    void observe(Session client, String line, long micros, boolean isRetry) {
        Request request = Request.of(line.split(" "));
        observability.starts(client, command(request), request);
        observability.ended(client, client.database(), command(request), request, micros * 1000, isRetry);
    }

    boolean passesGate(Session client, String line) {
        Request request = Request.of(line.split(" "));
        return observability.check(client, command(request), request) instanceof Gate.Verdict.Pass;
    }

    Command command(Request request) {
        return Optional.of(request).flatMap(table::find).orElseThrow();
    }

    @Override
    public String address(Session asked) {
        return isUnixSocket(asked) ? "/socket:0" : "127.0.0.1:5000";
    }

    @Override
    public boolean isUnixSocket(Session asked) {
        return asked.id() == UNIX_SOCKET_ID;
    }

    @Override
    public boolean isObserver(Session asked) {
        return asked.id() == OBSERVER_ID;
    }

    @Override
    public Bytes name(Session asked) {
        return Bytes.of("me");
    }
}
