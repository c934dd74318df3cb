package readis.scripting;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import readis.protocol.Bytes;

/// Finds the name by which the running function was called. Calls through `pcall` and similar functions have none, and
/// errors then show `?` (Lua: `luaL_argerror`).
final class CallerName {

    /// Large enough for a `lua_Debug`, whose second field is the name.
    private static final int INFO_SIZE = 256;

    private CallerName() {
    }

    static boolean isKnown(long state) {
        try (Arena moment = Arena.ofConfined()) {
            MemorySegment info = moment.allocate(INFO_SIZE, Long.BYTES);
            LuaLibrary.describeCall(state, Compiler.copy(Bytes.of("n"), moment), info.address());
            return info.get(JAVA_LONG, Long.BYTES) != 0;
        }
    }
}
