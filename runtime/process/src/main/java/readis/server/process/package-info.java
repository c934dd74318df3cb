/// What a server needs from its process: clocks, a background thread, randomness, the log, signals and the PID file.
package readis.server.process;
