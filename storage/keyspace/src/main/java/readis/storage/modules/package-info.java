/// The module API. A module is a jar that adds commands, settings, statistics and data to a running server (Redis:
/// `redismodule.h`).
///
/// **The tour.** A [LoadableModule][readis.storage.modules.LoadableModule] is a
/// [Subsystem][readis.protocol.command.Subsystem] that the server finds in a jar with Java's `ServiceLoader`. It declares a
/// [ModuleIdentity][readis.storage.modules.ModuleIdentity], and accesses the server through a
/// [ModuleContext][readis.storage.modules.ModuleContext].
///
/// **Its data** is saved as the commands that recreate it, per key or globally. This one mechanism serves RDB files, both
/// forms of the AOF, full resynchronization and MIGRATE. DUMP returns only a key's value.
///
/// **Threads and time.** All methods are called on the command thread. A module with its own sockets or threads must return
/// to the command thread before using this API. Time and randomness come from its context.
///
/// **What is not here.** How jars are found, and MODULE LOAD: `runtime/modules`.
package readis.storage.modules;
