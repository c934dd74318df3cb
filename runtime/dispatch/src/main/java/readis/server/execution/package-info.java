/// The way of one command. [readis.server.execution.CommandExecutor] runs every command, wherever it comes from;
/// [readis.server.execution.CommandOrigin] says which gates it meets on the way.
package readis.server.execution;
