package readis.server.modules;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import readis.persistence.ModuleState;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.command.CommandException;
import readis.storage.Contents;

/// A snapshot's view of module data, unaffected by FLUSHDB or SWAPDB while the snapshot is written.
final class SavedModules implements ModuleState {

    private final Modules modules;
    private final List<Contents> databases;
    private Optional<String> failure = Optional.empty();

    /// @param databases what each database held when the snapshot began
    SavedModules(Modules modules, List<Contents> databases) {
        this.modules = modules;
        this.databases = databases;
    }

    @Override
    public boolean isEmpty() {
        return modules.isEmpty();
    }

    @Override
    public List<Request> saved() {
        return attempt(modules::saved);
    }

    @Override
    public List<Request> saved(int database, Bytes key) {
        return attempt(() -> modules.saved(databases.get(database), key));
    }

    /// A key may be saved in the middle of a client's command, which must not fail. So the failure is reported later.
    private List<Request> attempt(Supplier<List<Request>> commands) {
        try {
            return commands.get();
        } catch (CommandException failed) {
            failure = Optional.of(failed.error().text().toString());
            return List.of();
        }
    }

    @Override
    public Optional<String> failure() {
        return failure;
    }

    @Override
    public void run(int database, Request command) {
        modules.run(database, command);
    }
}
