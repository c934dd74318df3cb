/// What the server needs of the process around it: its log, the clock that commands see, the thread for work that blocks,
/// signals, and the PID file.
package readis.server.process;
