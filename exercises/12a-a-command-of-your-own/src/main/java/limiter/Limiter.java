package limiter;

import static readis.protocol.command.CommandFlag.DENYOOM;
import static readis.protocol.command.CommandFlag.WRITE;

import java.util.List;
import readis.protocol.Bytes;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;
import readis.protocol.command.KeySpec;
import readis.protocol.command.Session;
import readis.storage.modules.LoadableModule;
import readis.storage.modules.ModuleContext;
import readis.storage.modules.ModuleIdentity;

/// The module `limiter`, a fixed-window rate limiter. `LIMIT key most seconds` counts an attempt and returns how many
/// remain. The count is stored in the key, which expires after `seconds`.
public final class Limiter implements LoadableModule {

    private ModuleContext server;

    @Override
    public ModuleIdentity identity() {
        return new ModuleIdentity("limiter", 1, API_VERSION);
    }

    @Override
    public void load(ModuleContext context, List<Bytes> arguments) {
        server = context;
    }

    @Override
    public List<Command> commands() {
        return List.of(row().runs(this::limit));
    }

    /// Declares LIMIT: its syntax, which argument is a key, and that it writes.
    private Command.Row row() {
        throw new UnsupportedOperationException("12a task 1: The module loads and counts attempts");
    }

    /// Counts one attempt and returns how many remain in the window, which starts at the first attempt. Returns -1 if the
    /// limit was already reached, and an error unless `most` and `seconds` are positive integers. Neither case changes any
    /// data.
    private Reply limit(Session client, Request request) {
        throw new UnsupportedOperationException("12a task 1: The module loads and counts attempts");
    }
}
