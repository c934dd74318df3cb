package readis.server;

import static readis.protocol.command.CommandFlag.FAST;
import static readis.protocol.command.CommandFlag.LOADING;
import static readis.protocol.command.CommandFlag.OWN_DATABASE;
import static readis.protocol.command.CommandFlag.READONLY;
import static readis.protocol.command.CommandFlag.STALE;

import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Errors;
import readis.protocol.command.Session;
import readis.protocol.command.Subsystem;
import readis.server.client.ProtectedAction;
import readis.server.config.ConfigCommands;
import readis.server.config.Configuration;
import readis.server.info.InfoCommand;
import readis.server.introspection.CommandCommands;
import readis.server.modules.Modules;
import readis.server.persistence.ServerPersistence;
import readis.server.process.LoopClock;
import readis.server.process.ServerMode;
import readis.server.process.Version;

/// The commands about the server itself: the containers COMMAND and CONFIG, INFO, TIME and LOLWUT.
final class ServerCommands implements Subsystem {

    private final List<Command> rows;
    private final LoopClock clock;

    /// @param guardedSettings decides which clients may change protected settings
    /// @param files forbid some changes during loading
    /// @param subsystems report to INFO, and reset their counters on CONFIG RESETSTAT
    ServerCommands(Supplier<CommandTable> table, Supplier<Configuration> configuration, ProtectedAction guardedSettings,
            ServerPersistence files, Supplier<List<Subsystem>> subsystems, Modules modules, LoopClock clock,
            Supplier<ServerMode> mode) {
        this.clock = clock;
        this.rows = Stream.of(
                new CommandCommands(table).row(),
                new ConfigCommands(configuration, guardedSettings, files::refusalWhileLoading,
                        () -> subsystems.get().forEach(Subsystem::resetFigures)).row(),
                new InfoCommand(subsystems, modules::reportOwnSections, mode).row(),
                Command.named("time").group("server").since("2.6.0").summary("Returns the server time.")
                        .flags(LOADING, STALE, FAST, OWN_DATABASE).tips("nondeterministic_output")
                        .runs(this::time),
                Command.named("lolwut").group("server").since("5.0.0")
                        .summary("Displays computer art and the Redis version").complexity("")
                        .syntax("[VERSION version:integer]").flags(READONLY, FAST, OWN_DATABASE)
                        .runs(ServerCommands::art)).toList();
    }

    @Override
    public List<Command> commands() {
        return rows;
    }

    /// Returns Unix time as seconds and microseconds.
    private Reply time(Session session, Request request) {
        Instant now = clock.reported();
        return Reply.array(Reply.bulk(Bytes.of(now.getEpochSecond())), Reply.bulk(Bytes.of(now.getNano() / 1000L)));
    }

    /// Redis 5 and 6 draw a picture; Redis 7.2 prints only its version by default.
    private static Reply art(Session session, Request request) {
        if (request.size() > 2 && request.word(1).equalsIgnoreCase("version")) {
            Integers.parse(request.word(2)).orElseThrow(() -> new CommandException(Errors.NOT_AN_INTEGER));
        }
        return new Reply.Verbatim(Bytes.of("txt"), Bytes.of("Redis ver. " + Version.REDIS + "\n"));
    }
}
