package readis.server.persistence;

import java.util.ArrayList;
import java.util.List;
import readis.persistence.FunctionLibraries;
import readis.persistence.ModuleState;
import readis.protocol.Bytes;
import readis.storage.Database;
import readis.storage.Effect;
import readis.storage.Keyspace;

/// A second data set, including functions, which a diskless load fills while clients still see the old one.
///
/// Owned by the command thread.
final class SpareDataset implements FunctionLibraries {

    private final Keyspace keyspace;
    private final FunctionLibraries functions;
    private final List<Database> databases;
    private final List<Bytes> libraries = new ArrayList<>();
    private final List<Effect> ofModules = new ArrayList<>();

    /// @param keyspace the data set that clients see
    /// @param functions the libraries that clients see
    SpareDataset(Keyspace keyspace, FunctionLibraries functions) {
        this.keyspace = keyspace;
        this.functions = functions;
        databases = keyspace.spareDatabases();
    }

    List<Database> databases() {
        return databases;
    }

    /// Replaces the data set that clients see.
    ///
    /// @throws IllegalArgumentException when a library of functions is refused; then nothing has changed
    void install() {
        functions.replaceBy(libraries);
        functions.modules().clear();
        keyspace.replaceBy(databases);
        ofModules.forEach(command -> functions.modules().run(command.database(), command.request()));
    }

    void discard() {
        keyspace.discard(databases);
    }

    /// Module commands are queued until their keys have been installed.
    @Override
    public ModuleState modules() {
        return (database, command) -> ofModules.add(new Effect(database, command));
    }

    @Override
    public List<Bytes> sources() {
        return libraries;
    }

    /// A master has no two libraries of one name.
    @Override
    public void load(Bytes source, boolean overwrites) {
        libraries.add(source);
    }

    @Override
    public void clear() {
        libraries.clear();
    }
}
