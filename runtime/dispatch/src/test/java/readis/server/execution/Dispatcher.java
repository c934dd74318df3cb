package readis.server.execution;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Session;
import readis.server.client.TestClock;
import readis.server.process.LoopClock;
import readis.server.statistics.Statistics;
import readis.storage.HandClock;
import readis.storage.Keyspace;
import readis.storage.Rooms;
import readis.storage.SipHash;

/// A [CommandExecutor] with the data commands, and with only the gates and hooks that a test adds before its first request.
public final class Dispatcher {

    final TestClock time = new TestClock();
    final Keyspace keyspace = new Keyspace(new SipHash(1, 2), _ -> false);
    final Statistics statistics = new Statistics(time::nanoTime);
    final Session session = new Session(1, true);
    final List<CommandGate> gates = new ArrayList<>();
    CommandHooks hooks = new CommandHooks() { };
    public final List<Command> commands = new ArrayList<>(Rooms.STORAGE.commands(keyspace, new HandClock()));

    private Optional<CommandTable> table = Optional.empty();
    private Optional<CommandExecutor> executor = Optional.empty();

    public CommandTable table() {
        table = table.or(() -> Optional.of(new CommandTable(commands)));
        return table.orElseThrow();
    }

    CommandExecutor executor() {
        executor = executor.or(() -> Optional.of(
                new CommandExecutor(table(), gates, hooks, keyspace, new LoopClock(time), statistics)));
        return executor.orElseThrow();
    }

    /// Runs a client's request, whose words are separated by spaces.
    public Reply send(String line) {
        return executor().execute(session, Request.of(line.split(" ")));
    }

    Reply run(CommandOrigin origin, Session sender, Request request) {
        return executor().execute(origin, sender, table().find(request).orElseThrow(), request);
    }
}
