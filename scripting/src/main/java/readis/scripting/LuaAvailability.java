package readis.scripting;

import readis.protocol.Reply;
import readis.protocol.command.CommandException;

/// Whether Lua's native library can be used. It cannot when the temporary folder into which it is unpacked is missing or
/// forbids execution, nor when luajava is on the module path. Nor can it on Windows, where luajava's DLL exports no `lua_*`
/// symbols and would compute other results (docs/decisions/0034-lua-on-windows.md). The rest of the server works without it.
///
/// A failure may pass, as when the disk is full or descriptors run out, so the next script tries again. That is why this
/// check precedes any use of [LuaLibrary]: the JVM never retries a failed class initialization.
public final class LuaAvailability {

    /// The automatic module of luajava's loader. It looks for the library only in its own jar, which does not hold it.
    private static final String LOADER_MODULE = "gdx.jnigen.loader";

    private LuaAvailability() {
    }

    public static boolean isAvailable() {
        try {
            return LuaSymbols.load().find("lua_pcall").isPresent();
        } catch (LinkageError | RuntimeException unavailable) {
            return false;
        }
    }

    /// Fails the current command unless Lua is available.
    static void require() {
        if (!isAvailable()) {
            throw new CommandException(Reply.error("ERR Scripts are unavailable: the native Lua library cannot be loaded. "
                    + advice()));
        }
    }

    private static String advice() {
        return ModuleLayer.boot().findModule(LOADER_MODULE).isPresent()
                ? "luajava cannot find it from the module path. Put luajava and its dependencies on the class path; in "
                        + "Maven Surefire, set useModulePath to false."
                : "On Windows, use WSL. Elsewhere, check that java.io.tmpdir is writable and allows execution.";
    }
}
