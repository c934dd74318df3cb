package readis.persistence;

import java.util.List;
import readis.protocol.Bytes;

/// The libraries of functions, and what modules have: parts of what a snapshot keeps, though no key holds them. Whoever has
/// them stands behind this.
public interface FunctionLibraries {

    /// No libraries, and none can come.
    FunctionLibraries NONE = new FunctionLibraries() {
        @Override
        public List<Bytes> sources() {
            return List.of();
        }

        @Override
        public void load(Bytes source, boolean overwrites) {
            throw new IllegalArgumentException("there are no functions");
        }

        @Override
        public void clear() {
        }
    };

    /// What modules keep.
    default ModuleState modules() {
        return ModuleState.NONE;
    }

    /// The source text of each library.
    List<Bytes> sources();

    /// Adds the library of this source.
    ///
    /// @param overwrites whether a library of that name is exchanged; otherwise that is an error
    /// @throws IllegalArgumentException with the reason when it cannot be
    void load(Bytes source, boolean overwrites);

    /// Forgets all libraries.
    void clear();

    /// Exchanges all libraries for those of these sources.
    ///
    /// @throws IllegalArgumentException with the reason when one of them cannot be
    default void replaceBy(List<Bytes> sources) {
        clear();
        sources.forEach(source -> load(source, false));
    }
}
