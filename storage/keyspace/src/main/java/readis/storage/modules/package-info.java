/// What can be added from outside? A module: a jar with a class that brings commands, settings, statistics and data of its
/// own to a running server (Redis: `redismodule.h`).
///
/// **The tour.** A [LoadableModule][readis.storage.modules.LoadableModule] is a
/// [Subsystem][readis.protocol.command.Subsystem], as every part of the server is, that the server finds in a jar by Java's
/// `ServiceLoader`. It says what it is by a [ModuleIdentity][readis.storage.modules.ModuleIdentity], and gets from the
/// server a [ModuleContext][readis.storage.modules.ModuleContext]: all that it may use.
///
/// **Its data** is saved as the commands that make it anew, beside the keys that it belongs to or by itself. So one answer
/// serves the RDB file, the AOF in both of its forms, the replica that needs everything, and MIGRATE. DUMP tells the value
/// of a key alone.
///
/// **Threads and time.** All is called on the command thread. A module that opens sockets or starts threads of its own must
/// come back to the command thread before it touches anything here; time and chance come from its context.
///
/// **What is not here.** How jars are found, and MODULE LOAD: `server`.
package readis.storage.modules;
