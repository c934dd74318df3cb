package readis.server.execution;

import java.util.EnumSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import readis.protocol.command.Gate;

/// A gate, and the commands that have to pass it.
///
/// @param name its name in XRAY
/// @param origins of those commands
/// @param isNeeded whether it has anything to check; evaluated again after [CommandExecutor#chooseGates]
public record CommandGate(String name, Gate gate, Set<CommandOrigin> origins, BooleanSupplier isNeeded) {

    /// A gate for the commands of these origins.
    public static CommandGate gate(String name, Gate gate, CommandOrigin first, CommandOrigin... others) {
        return new CommandGate(name, gate, EnumSet.of(first, others), () -> true);
    }

    /// A copy of this gate that is skipped while it has nothing to check.
    public CommandGate when(BooleanSupplier needed) {
        return new CommandGate(name, gate, origins, needed);
    }
}
