package readis.server.persistence;

import java.util.List;
import readis.persistence.FunctionLibraries;
import readis.persistence.ModuleState;
import readis.protocol.Bytes;
import readis.protocol.command.CommandException;
import readis.scripting.LibraryPolicy;
import readis.scripting.Scripting;

/// Exposes function libraries to the module `persistence`, which does not depend on `scripting`.
///
/// @param scripting holds the libraries
/// @param modules keep data of their own
public record ServerFunctionLibraries(Scripting scripting, ModuleState modules) implements FunctionLibraries {

    @Override
    public List<Bytes> sources() {
        return scripting.librarySources();
    }

    @Override
    public void load(Bytes source, boolean overwrites) {
        restore(List.of(source), overwrites ? LibraryPolicy.REPLACE : LibraryPolicy.APPEND);
    }

    /// Atomic: if a new library is rejected, the old ones stay.
    @Override
    public void replaceBy(List<Bytes> sources) {
        restore(sources, LibraryPolicy.FLUSH);
    }

    private void restore(List<Bytes> sources, LibraryPolicy policy) {
        try {
            scripting.restoreLibraries(sources, policy);
        } catch (CommandException refused) {
            throw new IllegalArgumentException(refused.error().text().toString(), refused);
        }
    }

    @Override
    public void clear() {
        replaceBy(List.of());
        modules.clear();
    }
}
