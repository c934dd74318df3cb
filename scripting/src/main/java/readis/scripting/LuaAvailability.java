package readis.scripting;

import java.lang.invoke.MethodHandles;
import readis.protocol.Reply;
import readis.protocol.command.CommandException;

/// Whether Lua's native library can be used. It cannot on Windows, where luajava's DLL exports no `lua_*` symbols, nor when
/// the temporary folder into which it is unpacked is missing or forbids execution. The rest of the server works without it.
final class LuaAvailability {

    private static final boolean IS_AVAILABLE = load();

    private LuaAvailability() {
    }

    private static boolean load() {
        try {
            MethodHandles.lookup().ensureInitialized(LuaLibrary.class);
            return true;
        } catch (LinkageError | IllegalAccessException unavailable) {
            return false;
        }
    }

    static boolean isAvailable() {
        return IS_AVAILABLE;
    }

    /// Fails the current command unless Lua is available.
    static void require() {
        if (!IS_AVAILABLE) {
            throw new CommandException(Reply.error("ERR Scripts are unavailable: the native Lua library cannot be loaded. "
                    + "On Windows, use WSL. Elsewhere, check that java.io.tmpdir is writable and allows execution."));
        }
    }
}
