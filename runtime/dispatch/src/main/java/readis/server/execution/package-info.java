/// Command dispatch. [readis.server.execution.CommandExecutor] runs every command, and its
/// [readis.server.execution.CommandOrigin] determines which gates apply.
package readis.server.execution;
