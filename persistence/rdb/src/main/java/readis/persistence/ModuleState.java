package readis.persistence;

import java.util.List;
import readis.protocol.Bytes;
import readis.protocol.Request;

/// What modules keep beside the keys and values, as the commands that make it anew: part of what a snapshot keeps.
///
/// Whatever form the snapshot has, these commands stand in it as they are: in an AOF among the others, in an RDB file as
/// auxiliary fields, which redis-server skips.
@FunctionalInterface
public interface ModuleState {

    /// There are no modules; the data of any are passed over.
    ModuleState NONE = (_, _) -> { };

    /// Whether there is no module.
    default boolean isEmpty() {
        return true;
    }

    /// The same for a snapshot that begins now. Its databases keep their numbers and their keys, though clients exchange or
    /// empty them before it is over.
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

    /// Runs such a command, which comes from a file.
    void run(int database, Request command);

    /// Forgets what stands before all keys.
    default void clear() {
    }
}
