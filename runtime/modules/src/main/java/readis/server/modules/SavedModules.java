package readis.server.modules;

import java.util.List;
import readis.persistence.ModuleState;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.storage.Contents;

/// A snapshot's view of module data, unaffected by FLUSHDB or SWAPDB while the snapshot is written.
///
/// @param databases what each database held when the snapshot began
record SavedModules(Modules modules, List<Contents> databases) implements ModuleState {

    @Override
    public boolean isEmpty() {
        return modules.isEmpty();
    }

    @Override
    public List<Request> saved() {
        return modules.saved();
    }

    @Override
    public List<Request> saved(int database, Bytes key) {
        return modules.saved(databases.get(database), key);
    }

    @Override
    public void run(int database, Request command) {
        modules.run(database, command);
    }
}
