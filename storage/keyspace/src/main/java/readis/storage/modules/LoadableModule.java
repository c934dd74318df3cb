package readis.storage.modules;

import java.util.List;
import java.util.Optional;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;
import readis.protocol.command.Subsystem;
import readis.protocol.command.UserRule;
import readis.storage.Contents;
import readis.storage.Database;

/// A module that the server loads from a jar, at its start (`loadmodule`) or while it runs (MODULE LOAD).
///
///     public final class Hello implements LoadableModule {
///         public ModuleIdentity identity() { return new ModuleIdentity("hello", 1, API_VERSION); }
///         public List<Command> commands() { return List.of(Command.named("hi").runs((_, _) -> Reply.simple("Hello!"))); }
///     }
///
/// The jar names the class in `META-INF/services/readis.storage.modules.LoadableModule`. The class must be public and have
/// a no-argument constructor. The server calls, in this order: the constructor, [#identity], [#directives], [#load],
/// [#commands], [#userRules], [#gate]. If any of them throws, the module is refused and the server is unchanged.
///
/// All [Subsystem] callbacks work as for built-in subsystems. Store per-client state in the session, under a
/// [Session.Attachment].
public interface LoadableModule extends Subsystem {

    /// The version of this package's interfaces. It increases when modules must be recompiled.
    int API_VERSION = 2;

    ModuleIdentity identity();

    /// Initializes the module with its context. Its settings already have their values.
    ///
    /// @param arguments the arguments after the path, in `loadmodule` or MODULE LOAD
    /// @throws IllegalArgumentException with the reason if initialization fails; the module is then refused
    default void load(ModuleContext server, List<Bytes> arguments) {
    }

    /// Called before the module is unloaded. Its listeners are removed automatically.
    ///
    /// @throws IllegalStateException with the reason if it cannot be unloaded
    default void unload() {
    }

    /// The gate that checks each client request after the ACL rules (Redis: command filters). It also checks queued
    /// commands when they run, and calls from scripts and modules, but never replayed commands. A module without a gate
    /// adds no overhead.
    default Optional<Gate> gate() {
        return Optional.empty();
    }

    /// The rules that it adds to ACL SETUSER. A client's values for them are in its
    /// [permissions][readis.protocol.command.Permissions#rule].
    default List<UserRule> userRules() {
        return List.of();
    }

    /// The commands that recreate the module's global state on an empty server. They come first in every snapshot, run in
    /// database 0, and must be commands of the module. If this or [#saved(Contents, Bytes)] throws, the save fails.
    default List<Request> saved() {
        return List.of();
    }

    /// The commands that recreate the module's data for `key`. They are saved with the key and run after it is loaded.
    /// Called for each key of a snapshot, possibly during a command that is about to change the key.
    ///
    /// The module must call [readis.storage.Database#beforeChange] before changing its data for a key, so that a snapshot
    /// in progress saves the previous state.
    ///
    /// @param contents holds the key. A snapshot may pass the contents of a database that has since been flushed or
    ///     swapped, so index per-key data by the
    ///     [contents][readis.storage.Database#contents] of the database, in a [java.util.WeakHashMap]
    default List<Request> saved(Contents contents, Bytes key) {
        return List.of();
    }

    /// The module's memory use in bytes, excluding keys and values. It counts against `maxmemory` and is queried on every
    /// change, so it must be fast and may be an estimate.
    default long memoryUsage() {
        return 0;
    }

    /// The part of [#memoryUsage()] that belongs to the keys of `database`. It counts against a namespace's MAXMEMORY.
    default long memoryUsage(Database database) {
        return 0;
    }

    /// The reply for a blocked client at its deadline or after CLIENT UNBLOCK; empty unless this module has blocked it.
    default Optional<Reply> timeoutReply(Session client) {
        return Optional.empty();
    }

    /// Discards the state that [#saved()] describes, before data is loaded from a file or a master. The server empties the
    /// databases and notifies observers.
    default void clear() {
    }

    /// Another node of the cluster [has sent][ModuleContext#sendToNodes] this to the modules of that name.
    default void received(Bytes message) {
    }
}
