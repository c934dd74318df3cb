package readis.server;

import java.util.Optional;
import java.util.function.BiConsumer;
import readis.protocol.Reply;
import readis.protocol.command.Command;
import readis.scripting.ScriptLog;
import readis.server.process.Log;

/// Passes the log messages and errors of scripts to the server's log and statistics.
final class ServerScriptLog implements ScriptLog {

    private static final Log LOG = Log.of(ServerScriptLog.class);

    private final BiConsumer<Optional<Command>, Reply.Error> refusals;

    /// @param refusals counts the calls that were refused
    ServerScriptLog(BiConsumer<Optional<Command>, Reply.Error> refusals) {
        this.refusals = refusals;
    }

    @Override
    public void refused(Optional<Command> command, Reply.Error error) {
        refusals.accept(command, error);
    }

    @Override
    public void write(int level, String text) {
        LOG.write(named(level), text);
    }

    private static Log.Level named(int level) {
        return switch (level) {
            case 0 -> Log.Level.DEBUG;
            case 1 -> Log.Level.VERBOSE;
            case 2 -> Log.Level.NOTICE;
            default -> Log.Level.WARNING;
        };
    }

    @Override
    public void bug(Throwable thrown) {
        LOG.warning("A script triggered a bug in Readis and received an internal error:", thrown);
    }
}
