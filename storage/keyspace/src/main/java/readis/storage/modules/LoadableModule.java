package readis.storage.modules;

import java.util.List;
import java.util.Optional;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;
import readis.protocol.command.Subsystem;
import readis.protocol.command.UserRule;
import readis.storage.Contents;

/// A module that the server loads from a jar, at its start (`loadmodule`) or while it runs (MODULE LOAD).
///
///     public final class Hello implements LoadableModule {
///         public ModuleIdentity identity() { return new ModuleIdentity("hello", 1, API_VERSION); }
///         public List<Command> commands() { return List.of(Command.named("hi").runs((_, _) -> Reply.simple("Hello!"))); }
///     }
///
/// The jar names the class in `META-INF/services/readis.storage.modules.LoadableModule`. The class is public and has a
/// constructor without parameters. The server calls, in this order: the constructor, [#identity], [#directives], [#load],
/// [#commands], [#userRules], [#gate]. Whatever of these throws, the module is refused, and the server is as it was.
///
/// Everything that a [Subsystem] is asked for works as for the server's own parts. What the module wants to know of a client
/// stands in its session, under a [Session.Attachment].
public interface LoadableModule extends Subsystem {

    /// The version of the interfaces in this package. It grows when modules have to be compiled anew.
    int API_VERSION = 2;

    ModuleIdentity identity();

    /// Takes what the module may use. Its settings have their values already.
    ///
    /// @param arguments those behind the path, in `loadmodule` or MODULE LOAD
    /// @throws IllegalArgumentException with the reason when it cannot serve; the module is then refused
    default void load(ModuleContext server, List<Bytes> arguments) {
    }

    /// The module is about to go; what it observes ends by itself.
    ///
    /// @throws IllegalStateException with the reason when it has to stay
    default void unload() {
    }

    /// What looks at each request of a client before it runs, behind the rules of users (Redis: command filters). It is
    /// asked again when a queued command runs, and when a script or a module runs one; never about what is replayed. A
    /// module without a gate costs a command nothing.
    default Optional<Gate> gate() {
        return Optional.empty();
    }

    /// The rules that it adds to those of ACL SETUSER. What they say of a client stands in its
    /// [permissions][readis.protocol.command.Permissions#rule].
    default List<UserRule> userRules() {
        return List.of();
    }

    /// The commands that make anew, on a server without data, what this module keeps beside the keys: the first part of
    /// every snapshot. They run in database 0, and must be commands of the module.
    default List<Request> saved() {
        return List.of();
    }

    /// The commands that make anew what this module keeps about `key`: saved together with the key, and run when the key is
    /// there again. Called for each key of a snapshot, also in the middle of a command that is about to change the key.
    ///
    /// Before the module changes what it keeps about a key, it calls [readis.storage.Database#beforeChange]: a snapshot that
    /// is being written then takes the key as it was.
    ///
    /// @param contents where the key stands. A snapshot still asks for those of a database that FLUSHDB has emptied, or that
    ///     has changed places by SWAPDB. So what a module keeps about keys best hangs on the
    ///     [contents][readis.storage.Database#contents] of their database, in a [java.util.WeakHashMap]
    default List<Request> saved(Contents contents, Bytes key) {
        return List.of();
    }

    /// How many bytes it keeps beside the keys and values: they count for `maxmemory`, and are asked for at each change. So
    /// this has to be quick, and may be an estimate.
    default long memoryUsage() {
        return 0;
    }

    /// Forgets all that [#saved()] tells: the data of a file or of a master takes its place. The databases are emptied by
    /// themselves, and observers are told.
    default void clear() {
    }

    /// Another node of the cluster [has sent][ModuleContext#sendToNodes] this to the modules of that name.
    default void received(Bytes message) {
    }
}
