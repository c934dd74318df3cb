package readis.persistence;

import java.util.List;
import java.util.Optional;
import readis.protocol.Bytes;
import readis.protocol.Request;

/// The modules' data in a snapshot, as the commands that recreate it.
///
/// The commands are stored verbatim: in an AOF as ordinary commands, and in an RDB file as auxiliary fields, which
/// redis-server skips.
@FunctionalInterface
public interface ModuleState {

    /// No modules; any module data is skipped.
    ModuleState NONE = (_, _) -> { };

    /// Whether there is no module.
    default boolean isEmpty() {
        return true;
    }

    /// A view for a snapshot that starts now, unaffected by a later SWAPDB or FLUSHDB.
    default ModuleState forSnapshot() {
        return this;
    }

    /// The commands that come before all keys.
    default List<Request> saved() {
        return List.of();
    }

    /// The commands that belong to this key.
    default List<Request> saved(int database, Bytes key) {
        return List.of();
    }

    /// Why [this view][#forSnapshot] has left out some data, if a module has failed to return it.
    default Optional<String> failure() {
        return Optional.empty();
    }

    /// The first command that [#run] has skipped since [#clear], because no loaded module has it.
    default Optional<Bytes> skippedCommand() {
        return Optional.empty();
    }

    /// Runs such a command, which comes from a file.
    void run(int database, Request command);

    /// Discards the modules' global state.
    default void clear() {
    }
}
