/// Composes the subsystems into a server and runs it.
///
/// [readis.server.Server] is the composition root, [readis.server.Environment] holds its ports to the outside world, and
/// [readis.server.ServerLoop] is the main loop. [readis.server.Main] starts a process; [readis.server.EmbeddedServer] runs a
/// server inside another program.
///
/// # Threads
///
/// One thread, the *command thread*, runs the loop and everything that it calls, so no subsystem needs a lock. The
/// background thread, the admin pages, signal handlers and the shutdown hook only queue work for it and wake it.
package readis.server;
